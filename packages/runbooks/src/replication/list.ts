import type { ResourceAction } from '@steward/contracts'
import type { StoredSettings, ReplicationJob } from '@steward/pve-format'
import { reachOf } from '@steward/verdicts'
import { describeCalendarEvent, jobActions, jobState, rowAction, say } from '../resource/index.ts'
import type { JobState, ListView } from '../resource/index.ts'

function stateOf({ remove_job: removal, disable }: StoredSettings, status?: ReplicationJob): JobState {
  if (removal || disable === '1') return removal ? 'removing' : 'paused'
  if (!status || status.pid) return status ? 'running' : 'unknown'
  return status.fail_count ? 'failed' : status.last_sync ? 'succeeded' : 'never'
}

function actionsOf(id: string, state: JobState, removal?: string): ResourceAction[] {
  const keep = rowAction('replication.verb-keep', 'replication-remove', { id, keep: true })
  const remove = rowAction('replication.verb-remove', 'replication-remove', { id })
  // A removal waits for the target node. Keeping the replica ends it without that node.
  if (removal) return removal === 'full' ? [keep] : []
  return [...jobActions('replication', id, state), keep, remove]
}

export const replicationList: ListView = {
  page: 'backups/replication',
  audit: { path: '/vms', privilege: 'VM.Audit' },
  purpose: 'replication.purpose',
  columns: ['column.schedule', 'column.state'],
  rules: ['replication-failing', 'replication-overdue', 'replication-disabled', 'replication-target-gone'],
  whyUnavailable({ nodes, storages }) {
    if (nodes.length < 2) return say('replication.one-node')
    const names = storages.flatMap(({ kind, storage }) => (kind === 'zfspool' ? storage : []))
    return storages.length > 0 && new Set(names).size === names.length ? say('replication.no-zfs') : null
  },
  async describe({ id, settings }, pve) {
    const { target = '', schedule = '*/15', rate } = settings
    const guest = pve.guests.find(({ vmid }) => id.startsWith(`${vmid}-`))
    const node = pve.nodes.find((row) => row.name === guest?.node && reachOf(row).isMember)?.name
    const statuses = node ? await pve.get('/nodes/{node}/replication', { node }).catch(() => []) : []
    const status = statuses.find((job) => job.id === id)
    const state = stateOf(settings, status)
    return {
      name: `${guest?.name ?? id} → ${target}`,
      guests: guest ? [guest.vmid] : [],
      meaning: [describeCalendarEvent(schedule), ...(rate ? [say('replication.limited', { rate })] : [])],
      state: jobState(state, status?.last_sync, status?.error),
      nextAt: status?.next_sync ?? null,
      actions: actionsOf(id, state, settings['remove_job']),
    }
  },
}
