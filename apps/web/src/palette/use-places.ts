import { useMemo } from 'react'
import { useCluster, useClusterId, useGuests, useNodes, useStorages } from '../facts/index.ts'
import { useT } from '../messages/index.ts'
import { paths, placesOf } from '../routes/index.ts'
import { useOffered } from '../runs/index.ts'
import { useAdministers, useHasOwnGuests } from '../api/index.ts'
import { type IconName } from '../ui/index.ts'
import type { Found } from './rank.ts'

import type { LinkOptions as Link } from '@tanstack/react-router'
export type Place = Found & { icon: IconName; about: string; link: Link }

/** Everything that can be gone to from here. */
export function usePlaces(): Place[] {
  const t = useT()
  const cluster = useClusterId()
  const guests = useGuests().rows
  const nodes = useNodes().rows
  const storages = useStorages().rows
  const administers = useAdministers(cluster)
  const hasOwnGuests = useHasOwnGuests(cluster)
  const frozen = (useCluster().facts?.freeze ?? null) !== null
  const offered = useOffered()
  return useMemo(() => {
    const page = (key: string, name: string, icon: IconName, link: Link): Place => ({
      key: `page ${key}`,
      kind: 'page',
      name,
      also: [key],
      icon,
      about: t('palette:page'),
      link,
    })
    const own = [
      ...placesOf(cluster, hasOwnGuests)
        .flat()
        .map(({ key, icon, link }) => page(key, t(`shell:${key}`), icon, link)),
      ...guests.map(({ id, name, node, tags, kind, address }): Place => ({
        key: `guest ${id}`,
        kind: 'guest',
        name: name ?? id,
        also: [id, node, ...tags, ...(address?.text.split(/[\s,]+/) ?? [])],
        icon: kind === 'qemu' ? 'pc' : 'box',
        about: `${id} · ${t('palette:guest', { kind: t(kind === 'qemu' ? 'facts:kindQemu' : 'facts:kindLxc'), node })}`,
        link: paths.guest(cluster, id),
      })),
    ]
    if (hasOwnGuests) return own
    return [
      ...own,
      page('quorum', t('shell:quorum'), 'pc', paths.quorum(cluster)),
      page('backups', t('palette:backups'), 'clock', paths.cluster(cluster)),
      ...(offered.has('backup-job-create')
        ? [
            page(
              'backup job',
              t('palette:newBackupJob'),
              'plus',
              paths.askRun(cluster, { runbook: 'backup-job-create' }),
            ),
          ]
        : []),
      page('history', t('palette:history'), 'clock', paths.history(cluster)),
      page('versions', t('node:versions'), 'clock', paths.allVersions(cluster)),
      page('health', t('health:title'), 'pc', paths.health(cluster)),
      page('updates', t('updates:title'), 'paper', paths.updates(cluster)),
      ...(administers
        ? [page('freeze', t(frozen ? 'shell:thaw' : 'shell:freeze'), 'lock', paths.freeze(cluster))]
        : []),
      page('templates', t('templates:title'), 'box', paths.templates(cluster)),
      ...(offered.has('template-create')
        ? [
            page('vm', t('actions:create-vm'), 'plus', paths.askRun(cluster, { runbook: 'vm-create' })),
            page(
              'container',
              t('actions:create-container'),
              'plus',
              paths.askRun(cluster, { runbook: 'container-create' }),
            ),
            page(
              'template',
              t('actions:create-template'),
              'plus',
              paths.askRun(cluster, { runbook: 'template-create' }),
            ),
            page('import', t('actions:create-import'), 'plus', paths.askRun(cluster, { runbook: 'disk-import' })),
          ]
        : []),
      page('settings', t('shell:settings'), 'more', paths.settings()),
      page('notifications', t('palette:notifications'), 'more', paths.notifications()),
      page('household boards', t('palette:boards'), 'more', paths.boards()),
      page('backup of steward', t('palette:ownBackup'), 'paper', paths.ownBackup()),
      page('permissions', t('shell:permissions'), 'lock', paths.permissions(cluster)),
      page('about', t('shell:about'), 'paper', paths.about()),
      ...nodes.map(({ name }): Place => ({
        key: `node ${name}`,
        kind: 'node',
        name,
        also: [],
        icon: 'node',
        about: t('palette:node'),
        link: paths.node(cluster, name),
      })),
      ...storages.map(({ id, node, storage }): Place => ({
        key: `storage ${id}`,
        kind: 'storage',
        name: storage,
        also: [node],
        icon: 'box',
        about: t('palette:storage', { node }),
        link: paths.storage(cluster, node, storage),
      })),
    ]
  }, [cluster, guests, nodes, storages, t, administers, hasOwnGuests, frozen, offered])
}

/** A number that no guest has is that of a removed one: its page names the backups that are left of it. */
export const useRemovedPlace = (typed: string): Place | null => {
  const t = useT()
  const cluster = useClusterId()
  const id = typed.trim()
  const isTaken = useGuests().rows.some((guest) => guest.id === id)
  if (isTaken || !/^[1-9]\d{2,8}$/.test(id)) return null
  return {
    key: `removed ${id}`,
    kind: 'page',
    name: t('palette:removed', { id }),
    also: [],
    icon: 'box',
    about: t('palette:removedWhy'),
    link: paths.guest(cluster, id),
  }
}
