import type { NodeRow, StorageRow, RunbookId, RunRequest } from '@steward/contracts'
import { isFileBasedStorage } from '@steward/pve-format'
import { reachOf } from '@steward/verdicts'
import type { ActionName } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { toPlanSearch } from '../runs/index.ts'
import type { IconName } from '../ui/index.ts'
import {
  type Action,
  type ActionContext,
  type ActionGroup,
  openInPveAction,
  type ActionTarget,
  runbookForbiddenReason,
} from './action.ts'

type Verb = {
  id: ActionName
  icon: IconName
  group: ActionGroup
  runbook?: RunbookId
  target: ActionTarget
  head?: 'usual'
  fits?: boolean
}

function toActions(verbs: readonly Verb[], context: ActionContext): Action[] {
  return verbs.flatMap(({ runbook, fits = true, ...verb }) =>
    fits
      ? [
          {
            ...verb,
            label: context.t(`actions:${verb.id}`),
            off: runbook === undefined ? null : runbookForbiddenReason(context, runbook),
          },
        ]
      : [],
  )
}

/** Changes of a node affect all its guests, so each opens the full plan. */
export function nodeActions(row: NodeRow, context: ActionContext): Action[] {
  const { name: node, state, maintenance, ghost } = row
  const { cluster, nodes, mayOpenShell } = context
  const plan = (request: RunRequest) => ({
    runbook: request.runbook,
    target: { link: paths.planRun(cluster, toPlanSearch(request)) },
  })
  const isOnline = reachOf(row).isMember
  const isMember = isOnline && nodes.length > 1
  const verbs: Verb[] = [
    {
      id: 'shell',
      icon: 'shell',
      group: 'rare',
      target: { link: paths.shell(cluster, node) },
      head: 'usual',
      fits: isOnline && mayOpenShell,
    },
    {
      id: 'node-recovery',
      icon: 'backup',
      group: 'rare',
      runbook: 'node-rebuild',
      target: { link: paths.nodeRecovery(cluster, node) },
    },
    {
      id: 'node-reboot',
      icon: 'restart',
      group: 'power',
      ...plan({ runbook: 'node-power', input: { node, command: 'reboot' } }),
      head: 'usual',
      fits: isOnline,
    },
    {
      id: 'node-shutdown',
      icon: 'power',
      group: 'power',
      ...plan({ runbook: 'node-power', input: { node, command: 'shutdown' } }),
      head: 'usual',
      fits: isOnline,
    },
    {
      id: 'node-wake',
      icon: 'power',
      group: 'power',
      ...plan({ runbook: 'node-wake', input: { node } }),
      fits: state === 'offline' && !ghost,
    },
    {
      id: 'node-update',
      icon: 'download',
      group: 'change',
      ...plan({ runbook: 'node-update', input: { node } }),
      fits: isOnline,
    },
    {
      id: 'node-empty',
      icon: 'arrow',
      group: 'change',
      ...plan({ runbook: 'node-empty', input: { node } }),
      fits: isMember && !maintenance,
    },
    {
      id: 'node-maintenance-end',
      icon: 'check',
      group: 'change',
      ...plan({ runbook: 'node-maintenance', input: { node, on: false } }),
      fits: isMember && Boolean(maintenance),
    },
    { id: 'versions', icon: 'clock', group: 'rare', target: { link: paths.versions(cluster, 'node', node) } },
  ]
  const retire: Verb = {
    id: 'node-retire',
    icon: 'x',
    group: 'rare',
    ...plan({ runbook: 'node-retire', input: { node } }),
    fits: isMember,
  }
  return [...toActions(verbs, context), openInPveAction(context, node, `node/${node}`), ...toActions([retire], context)]
}

export function storageActions({ node, storage, kind, unknown }: StorageRow, context: ActionContext): Action[] {
  const { cluster } = context
  const takesFiles = unknown === null && isFileBasedStorage(kind)
  const verbs: Verb[] = [
    {
      id: 'storage-upload',
      icon: 'up',
      group: 'change',
      runbook: 'storage-download',
      target: { link: { ...paths.storage(cluster, node, storage, 'content'), search: { do: 'upload' } } },
      head: 'usual',
      fits: takesFiles,
    },
    {
      id: 'storage-download',
      icon: 'download',
      group: 'change',
      runbook: 'storage-download',
      target: { link: paths.askRun(cluster, { runbook: 'storage-download', given: { node, storage } }) },
      head: 'usual',
      fits: takesFiles,
    },
    {
      id: 'storage-edit',
      icon: 'pencil',
      group: 'change',
      runbook: 'storage-edit',
      target: { link: paths.storage(cluster, node, storage, 'options') },
    },
    { id: 'versions', icon: 'clock', group: 'rare', target: { link: paths.versions(cluster, 'storage', storage) } },
    {
      id: 'storage-retire',
      icon: 'x',
      group: 'rare',
      runbook: 'storage-retire',
      target: { link: paths.askRun(cluster, { runbook: 'storage-retire', given: { storage } }) },
      fits: storage !== 'local',
    },
  ]
  const remove: Verb = {
    id: 'storage-remove',
    icon: 'x',
    group: 'rare',
    runbook: 'storage-remove',
    target: { link: paths.planRun(cluster, toPlanSearch({ runbook: 'storage-remove', input: { storage } })) },
    fits: storage !== 'local',
  }
  return [
    ...toActions(verbs, context),
    openInPveAction(context, node, `storage/${node}/${storage}`),
    ...toActions([remove], context),
  ]
}

export function creationActions(context: ActionContext): Action[] {
  const form = (id: ActionName, icon: IconName, runbook: RunbookId): Verb => ({
    id,
    icon,
    group: 'rare',
    runbook,
    target: { link: paths.askRun(context.cluster, { runbook }) },
  })
  return toActions(
    [
      form('create-vm', 'pc', 'vm-create'),
      form('create-container', 'box', 'container-create'),
      { ...form('create-clone', 'copy', 'guest-clones'), target: { link: paths.templates(context.cluster) } },
      form('create-template', 'template', 'template-create'),
      form('create-import', 'download', 'disk-import'),
      // A single node has to create a cluster first, which the Cluster page explains.
      {
        ...form('join-node', 'cluster', 'cluster-join'),
        fits: context.nodes.length > 1 && context.offered.has('cluster-join'),
      },
    ],
    context,
  )
}
