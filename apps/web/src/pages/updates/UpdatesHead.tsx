import type { RunRequest } from '@steward/contracts'
import { useState } from 'react'
import { useClusterId } from '../../cluster/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { joinSentences, startOrConfirm, toPlanSearch, useOfferedRunbooks } from '../../runs/index.ts'
import { Button, ButtonLink, Crumbs, PageHead } from '../../ui/index.ts'
import type { GuestUpdateList } from '../guest-updates/index.ts'
import type { NodeSelection } from './use-node-selection.ts'
import { describeEmptyUpdateList, type Updates } from './use-updates.ts'

type Props = { found: Updates; guests: GuestUpdateList; isLoading: boolean; selection: NodeSelection }

const nodeCountOf = ({ updates }: Updates): number => new Set(updates.flatMap(({ nodes }) => nodes)).size

function titleOf({ found, guests: { waiting, unchecked, off } }: Props, t: T): string {
  const [nodes, guests] = [nodeCountOf(found), waiting.length]
  if (nodes > 0 && guests > 0)
    return t('guestUpdates:bothHave', {
      nodes: t('guestUpdates:nodes', { count: nodes }),
      guests: t('updates:guests', { count: guests }),
    })
  if (guests > 0) return t('guestUpdates:guestsHave', { count: guests })
  if (nodes > 0) return t('updates:nodesHave', { count: nodes })
  const empty = describeEmptyUpdateList(found, t)
  // Nothing is known about guests that were not checked.
  return empty === t('updates:none') && unchecked.length + off.length > 0 ? t('guestUpdates:nodesUpToDate') : empty
}

function leadOf({ found: { updates, news }, guests: { waiting, unchecked } }: Props, t: T): string {
  const count = waiting.reduce((sum, line) => sum + (line.count?.packages ?? 0), updates.length)
  const onNodes = updates.flatMap(({ name }) => (news.found.get(name)?.fixes.length ? name : []))
  // As on the overview, a fix counts once, however many machines wait for it.
  const secure = new Set([...onNodes, ...waiting.flatMap((line) => line.count?.security ?? [])]).size
  const packages = `${t('updates:count', { count })}${secure > 0 ? t('updates:secure', { count: secure }) : ''}`
  const failed = unchecked.filter(({ obstacle, guest }) => obstacle || guest.state !== 'running').length
  return joinSentences([
    ...(count > 0 ? [packages] : []),
    ...(failed > 0 ? [t('guestUpdates:uncheckedCount', { count: failed })] : []),
    ...(unchecked.length > failed ? [t('guestUpdates:pendingCount', { count: unchecked.length - failed })] : []),
  ])
}

/** The one change that updates everything that is selected. */
function updateOf({ selection, guests }: Props, t: T): { request: RunRequest; label: string } | null {
  const vmids = guests.selected.map(({ vmid }) => vmid)
  const input = { nodes: selection.selected, guests: selection.choice }
  const count = input.nodes.length + vmids.length
  if (count === 0) return null
  const isAll = count === selection.selectable.length + guests.selectable.length
  const label = isAll ? t('updates:allNow') : t('updates:selected', { number: count })
  if (vmids.length === 0) return { label, request: { runbook: 'cluster-update', input } }
  if (input.nodes.length === 0) return { label, request: { runbook: 'guests-update', input: { vmids } } }
  return { label, request: { runbook: 'nodes-and-guests-update', input: { ...input, vmids } } }
}

export function UpdatesHead(props: Props) {
  const { guests, isLoading } = props
  const t = useT()
  const cluster = useClusterId()
  const offered = useOfferedRunbooks()
  const [isRefreshing, setRefreshing] = useState(false)
  const toCheck = guests.checkable.map(({ vmid }) => vmid)
  // Until both lists are read, "all" would leave out the nodes or the guests.
  const update = isLoading ? null : updateOf(props, t)

  async function refresh() {
    const title = t('updates:refresh')
    setRefreshing(true)
    if (offered.has('packages-refresh'))
      await startOrConfirm(cluster, { runbook: 'packages-refresh', input: {} }, title)
    if (toCheck.length > 0)
      await startOrConfirm(cluster, { runbook: 'guest-update-check', input: { vmids: toCheck } }, title)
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
                {t('updates:refresh')}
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
