import type { RunRequest } from '@steward/contracts'
import { useState } from 'react'
import { useClusterId } from '../../cluster/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { joinSentences, startOrConfirm, toPlanSearch, useOfferedRunbooks } from '../../runs/index.ts'
import { Button, ButtonLink, Crumbs, PageHead } from '../../ui/index.ts'
import type { ApplicationList } from '../applications/index.ts'
import type { GuestUpdateList } from '../guest-updates/index.ts'
import type { NodeSelection } from './use-node-selection.ts'
import { describeEmptyUpdateList, type Updates } from './use-updates.ts'

type Props = {
  found: Updates
  guests: GuestUpdateList
  applications: ApplicationList
  isLoading: boolean
  selection: NodeSelection
}

const nodeCountOf = ({ updates }: Updates): number => new Set(updates.flatMap(({ nodes }) => nodes)).size

function titleOf({ found, guests: { waiting, unchecked, off }, applications }: Props, t: T): string {
  const [nodes, guests, projects] = [nodeCountOf(found), waiting.length, applications.waiting.length]
  const parts = [
    nodes > 0 && t('guestUpdates:nodes', { count: nodes }),
    guests > 0 && t('updates:guests', { count: guests }),
    projects > 0 && t('applications:count', { count: projects }),
  ].filter((part) => part !== false)
  const last = parts.pop()
  if (last && parts.length > 0) return t('guestUpdates:bothHave', { first: parts.join(t('comma')), last })
  if (projects > 0) return t('applications:have', { count: projects })
  if (guests > 0) return t('guestUpdates:guestsHave', { count: guests })
  if (nodes > 0) return t('updates:nodesHave', { count: nodes })
  const empty = describeEmptyUpdateList(found, t)
  // Nothing is known about guests that were not checked.
  const unknown = unchecked.length + off.length + applications.unchecked.length + applications.unread.length
  return empty === t('updates:none') && unknown > 0 ? t('guestUpdates:nodesUpToDate') : empty
}

function leadOf({ found: { updates, news }, guests: { waiting, unchecked }, applications }: Props, t: T): string {
  const count = waiting.reduce((sum, line) => sum + (line.count?.packages ?? 0), updates.length)
  const onNodes = updates.flatMap(({ name }) => (news.found.get(name)?.fixes.length ? name : []))
  // As on the overview, a fix counts once, however many machines wait for it.
  const secure = new Set([...onNodes, ...waiting.flatMap((line) => line.count?.security ?? [])]).size
  const packages = `${t('updates:count', { count })}${secure > 0 ? t('updates:secure', { count: secure }) : ''}`
  const failed = unchecked.filter(({ obstacle, guest }) => obstacle || guest.state !== 'running').length
  const unread = new Set(applications.unread.map(({ vmid }) => vmid))
  const notChecked = applications.unchecked.filter(({ vmid }) => !unread.has(vmid)).length
  return joinSentences([
    ...(count > 0 ? [packages] : []),
    ...(failed > 0 ? [t('guestUpdates:uncheckedCount', { count: failed })] : []),
    ...(unchecked.length > failed ? [t('guestUpdates:pendingCount', { count: unchecked.length - failed })] : []),
    ...(unread.size > 0 ? [t('applications:unreadCount', { count: unread.size })] : []),
    ...(notChecked > 0 ? [t('applications:uncheckedCount', { count: notChecked })] : []),
  ])
}

/** The one change that updates everything that is selected. */
function updateOf(
  { selection, guests, applications: list }: Props,
  t: T,
): { request: RunRequest; label: string } | null {
  const vmids = guests.selected.map(({ vmid }) => vmid)
  const applications = list.selected.map(({ vmid, name }) => ({ vmid, name }))
  const onNodes = { nodes: selection.selected, runningGuests: selection.choice }
  const inGuests = { vmids, ...(applications.length > 0 && { applications }) }
  const count = onNodes.nodes.length + vmids.length + applications.length
  if (count === 0) return null
  const isAll = count === selection.selectable.length + guests.selectable.length + list.selectable.length
  const label = isAll ? t('updates:allNow') : t('updates:selected', { number: count })
  const [only] = applications
  if (only && count === 1) return { label, request: { runbook: 'application-update', input: only } }
  if (count === onNodes.nodes.length) return { label, request: { runbook: 'cluster-update', input: onNodes } }
  if (onNodes.nodes.length === 0) return { label, request: { runbook: 'guests-update', input: inGuests } }
  return { label, request: { runbook: 'nodes-and-guests-update', input: { ...onNodes, ...inGuests } } }
}

export function UpdatesHead(props: Props) {
  const { guests, applications, isLoading } = props
  const t = useT()
  const cluster = useClusterId()
  const offered = useOfferedRunbooks()
  const [isRefreshing, setRefreshing] = useState(false)
  const toCheck = [...new Set([...guests.checkable, ...applications.checkable].map(({ vmid }) => vmid))]
  // Until every list is read, "all" would leave something out.
  const update = isLoading ? null : updateOf(props, t)

  async function refresh() {
    const title = t('updates:refresh')
    setRefreshing(true)
    if (offered.has('packages-refresh'))
      await startOrConfirm(cluster, { runbook: 'packages-refresh', input: {} }, title)
    if (toCheck.length > 0)
      await startOrConfirm(
        cluster,
        { runbook: 'guest-update-check', input: { vmids: toCheck } },
        t('guestUpdates:check'),
      )
    setRefreshing(false)
  }

  return (
    <>
      <Crumbs label={t('updates:title')}>{t('updates:title')}</Crumbs>
      <PageHead
        title={isLoading ? t('updates:checking') : titleOf(props, t)}
        lead={leadOf(props, t) || '\u00a0'}
        aside={
          <span className="inline-flex flex-wrap gap-2">
            {(offered.has('packages-refresh') || toCheck.length > 0) && (
              <Button busy={isRefreshing} onClick={() => void refresh()}>
                {t('updates:refreshAll')}
              </Button>
            )}
            {update && (
              <ButtonLink variant="primary" {...paths.planRun(cluster, toPlanSearch(update.request))}>
                {update.label}
              </ButtonLink>
            )}
          </span>
        }
      />
    </>
  )
}
