import type { RunbookId } from '@steward/contracts'
import type { LinkOptions } from '@tanstack/react-router'
import { creationActions } from '../actions/index.ts'
import type { T } from '../messages/index.ts'
import { paths, navItemGroupsOf, tabsOfActivity, tabsOfBackups, tabsOfCluster, tabsOfUpdates } from '../routes/index.ts'
import { toPlanSearch } from '../runs/index.ts'
import type { IconName, PageTab } from '../ui/index.ts'
import type { SearchResult, SearchSource } from './result.ts'
import { synonymsOf } from './synonyms.ts'
import { optionResults } from './setting-results.ts'

export type PaletteUser = { administers: boolean; isFrozen: boolean }

function listIn(t: T, { context }: SearchSource, { administers, isFrozen }: PaletteUser): SearchResult[] {
  const { cluster, hasOwnGuests, offered } = context
  const page = (name: string, icon: IconName, link: LinkOptions, kind: SearchResult['kind'] = 'page') => ({
    id: '',
    kind,
    name,
    icon,
    target: { link },
  })
  const tabs = (place: string, list: readonly PageTab[]) =>
    list.map(({ key, label, link }) => ({ ...page(`${place} › ${label}`, 'paper', link), id: `tab-${key}` }))
  const setting = (name: string, link: LinkOptions) => page(`${t('shell:settings')} › ${name}`, 'settings', link)
  const run = (runbook: RunbookId, name: string, link: LinkOptions) =>
    offered.has(runbook) ? [{ ...page(name, 'plus', link, 'action'), id: runbook }] : []
  const own = [
    ...navItemGroupsOf(cluster, hasOwnGuests)
      .flat()
      .map(({ key, icon, link }) => ({ ...page(t(`shell:${key}`), icon, link), id: key })),
    setting(t('shell:language'), paths.settings()),
    { ...setting(t('shell:theme'), paths.settings()), id: 'theme' },
    ...(hasOwnGuests ? [page(t('shell:schedules'), 'calendar', paths.schedules(cluster))] : []),
    page(t('shell:permissions'), 'lock', paths.permissions(cluster)),
    page(t('shell:about'), 'paper', paths.about()),
  ]
  const others = [
    ...tabs(t('shell:cluster'), tabsOfCluster(t, cluster)),
    ...tabs(t('shell:backups'), tabsOfBackups(t, cluster)),
    ...tabs(t('shell:updates'), tabsOfUpdates(t, cluster)),
    ...tabs(t('shell:history'), tabsOfActivity(t, cluster)),
    page(t('palette:rules'), 'problem', paths.rules(cluster)),
    setting(t('palette:clusters'), paths.clusterSettings()),
    setting(t('palette:certificate'), paths.certificate()),
    setting(t('palette:ownBackup'), paths.ownBackup()),
    setting(t('palette:audit'), paths.audit()),
    page(t('palette:allClusters'), 'cluster', paths.clusters()),
    page(t('palette:boards'), 'board', paths.boards()),
    ...creationActions({ ...context, t }).map(({ id, label, icon, off, target }) => ({
      id,
      kind: 'action' as const,
      name: label,
      icon,
      off,
      target,
    })),
    ...Object.entries(readyMadeSystems).flatMap(([appliance, name]) =>
      run(
        'disk-import',
        `${t('actions:create-vm')} › ${name}`,
        paths.askRun(cluster, { runbook: 'disk-import', given: { from: 'system', appliance } }),
      ).map((entry) => ({ ...entry, id: `create-${appliance}` })),
    ),
    ...run(
      'backup-job-create',
      t('actions:create-backup-job'),
      paths.askRun(cluster, { runbook: 'backup-job-create' }),
    ),
    ...run('backup-job-create', t('actions:first-backup'), paths.firstBackup(cluster)),
    ...run('guest-power', t('actions:schedule'), paths.scheduleForm(cluster)),
    ...run('storage-add', t('actions:storage-add'), paths.askRun(cluster, { runbook: 'storage-add' })),
    page(`${t('shell:backups')} › ${t('backupFiles:title')}`, 'paper', paths.backupFiles(cluster, {})),
    ...run('backup-job-run', t('backups:searchRun'), paths.backups(cluster)),
    ...run('backup-job-edit', t('backups:searchEdit'), paths.backups(cluster)),
    ...run('ha-arm', t('system:ha-arm'), paths.planRun(cluster, toPlanSearch({ runbook: 'ha-arm', input: {} }))),
    ...run(
      'cluster-shutdown',
      t('power:shutDown'),
      paths.planRun(cluster, toPlanSearch({ runbook: 'cluster-shutdown', input: {} })),
    ),
    ...run('ha-disarm', t('system:ha-disarm'), paths.askRun(cluster, { runbook: 'ha-disarm' })),
    ...run('backup-prune', t('backups:prune'), paths.askRun(cluster, { runbook: 'backup-prune' })),
    ...run(
      'cluster-update',
      t('updates:all'),
      paths.planRun(cluster, toPlanSearch({ runbook: 'cluster-update', input: {} })),
    ),
    ...(administers
      ? [
          page(t(isFrozen ? 'shell:thaw' : 'shell:freeze'), 'lock', paths.freeze(cluster), 'action'),
          page(t('palette:newBoard'), 'plus', paths.board('new'), 'action'),
          page(t('palette:newNotification'), 'plus', paths.notificationTarget('new'), 'action'),
          page(t('shell:addCluster'), 'plus', paths.addCluster(), 'action'),
        ]
      : []),
  ]
  return (hasOwnGuests ? own : [...own, ...others]).map(({ id, ...result }, index) => ({
    ...result,
    key: `page ${index}`,
    also: synonymsOf(id),
  }))
}

/** The search results for pages, tabs, settings, and the actions that need no object. */
export function pageResultsOf(source: SearchSource, user: PaletteUser): SearchResult[] {
  const translated = listIn(source.other, source, user)
  const pages = listIn(source.context.t, source, user).map((result, index) => ({
    ...result,
    also: [translated[index]?.name ?? '', ...result.also],
  }))
  return [...pages, ...optionResults(source)]
}

/** Named here, so that search does not load the catalogue of images. */
const readyMadeSystems = { haos: 'Home Assistant OS', talos: 'Talos Linux', freebsd: 'FreeBSD', openwrt: 'OpenWrt' }
