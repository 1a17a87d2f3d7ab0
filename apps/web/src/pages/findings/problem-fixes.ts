import type { FindingRow, RunbookId } from '@steward/contracts'
import { type OfferedRun, offersFor } from '@steward/runbooks/offers'
import type { LinkOptions } from '@tanstack/react-router'
import type { ActionName } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import type { RunRequest } from '../../runs/index.ts'

type Own =
  | 'fix'
  | 'startService'
  | 'apply'
  | 'clearError'
  | 'regenerate'
  | 'setUpAgent'
  | 'stopAndStart'
  | 'freeRepositories'
  | 'protectBackups'
type Place =
  | 'wayOut'
  | 'freeSpace'
  | 'snapshots'
  | 'backups'
  | 'log'
  | 'settings'
  | 'jobs'
  | 'change'
  | 'permissions'
  | 'schedules'
  | 'restoreTests'
type Label = `actions:${ActionName}` | `findings:verb-${Own | Place}`

/** The fix button of a problem. `runbook`: the runbook that the user must be allowed to use. */
export type ProblemFix = { label: Label } & ({ plan: RunRequest } | { link: LinkOptions; runbook?: RunbookId })

const offerLabels: Record<OfferedRun['runbook'], Label> = {
  'backup-protect-former': 'findings:verb-protectBackups',
  'guest-rescue': 'actions:rescue',
  'guest-power': 'actions:rescue',
  'guest-clear-lock': 'actions:clear-lock',
  'guest-delete': 'actions:delete',
  'guest-discard-hibernation': 'actions:delete',
  'guest-agent': 'findings:verb-setUpAgent',
  'guest-update': 'actions:guest-update',
  'guest-cloudinit': 'findings:verb-regenerate',
  'guest-cloudinit-move': 'findings:verb-fix',
  'guest-cloudinit-custom': 'findings:verb-setUpAgent',
  'guest-boot-order': 'findings:verb-fix',
  'guest-like-template': 'findings:verb-fix',
  'guest-fix': 'findings:verb-fix',
  'guest-snapshot-delete': 'actions:snapshot-delete',
  'ha-clear-error': 'findings:verb-clearError',
  'node-start-service': 'findings:verb-startService',
  'network-apply': 'findings:verb-apply',
  'network-discard': 'actions:delete',
}
/** Stop keeps the label of its runbook: in a problem, it is always a guest that does not shut down by itself. */
const powerActions = ['start', 'resume', 'reboot'] as const

function labelOf({ runbook, input }: OfferedRun, rule: string): Label {
  if (rule === 'container-mounted-long') return 'actions:unmount'
  if (runbook === 'guest-rescue' && input.after === 'start') return 'findings:verb-stopAndStart'
  const action = typeof input === 'object' && input !== null && 'action' in input ? input['action'] : null
  const power = powerActions.find((one) => one === action)
  return power ? `actions:${power}` : offerLabels[runbook]
}

/** Rules whose guide includes a plan, but not as its first step. */
const investigateFirst = new Set(['guest-restarts-often', 'node-hangs'])

/**
 * The fix button for a finding: a plan if there is one, else the form or page where the problem is solved. Null: only
 * the guide helps.
 */
export function problemFixOf(row: FindingRow, cluster: string): ProblemFix | null {
  const { fix: guide, subject, rule, params } = row
  const [offer] = investigateFirst.has(rule) ? [] : offersFor({ guide, subject, rule, params })
  if (offer) return { label: labelOf(offer, rule), plan: offer }
  if (rule === 'restore-test-failed') return page('restoreTests', paths.backups(cluster, 'tests'))
  if (rule === 'guest-update-backup-left') return page('backups', paths.guest(cluster, subject.id, 'backups'))
  if (rule === 'guest-update-failed') return page('change', paths.run(cluster, Number(params['run'])))
  if (subject.kind === 'guest' && guide !== 'look-at-backup') return guestVerb(row, cluster)
  if (subject.kind === 'steward') return stewardVerb(row, cluster)
  return (subject.kind === 'node' ? nodeVerb(row, cluster) : null) ?? clusterVerb(row, cluster)
}

const page = (label: Place, link: LinkOptions): ProblemFix => ({ label: `findings:verb-${label}`, link })

const inHardware = new Set([
  'add-firmware-disks',
  'adjust-disk-options',
  'free-container-disk',
  'give-container-more',
  'give-own-mac',
  'grow-cloud-disk',
  'leave-storage',
  'mend-guest-network',
  'size-guest',
  'sort-out-disks',
])
const inOptions = new Set(['mend-cloud-init-network', 'rename-guest', 'set-cloud-init-login'])

function guestVerb({ fix, rule, subject }: FindingRow, cluster: string): ProblemFix | null {
  const [vmid = ''] = subject.id.split('/')
  if (inHardware.has(fix)) return { label: 'actions:hardware', link: paths.guest(cluster, vmid, 'hardware') }
  if (inOptions.has(fix)) return { label: 'actions:options', link: paths.guest(cluster, vmid, 'options') }
  if (rule.startsWith('snapshot')) return page('snapshots', paths.guest(cluster, vmid, 'snapshots'))
  if (fix === 'look-at-task' || fix === 'look-at-start') return page('log', paths.guest(cluster, vmid, 'activity'))
  if (fix !== 'look-at-old-backup') return null
  const runbook = 'guest-backup'
  return { label: 'actions:backup', link: paths.askRun(cluster, { runbook, vmid }), runbook }
}

function nodeVerb({ rule, subject }: FindingRow, cluster: string): ProblemFix | null {
  const [node = ''] = subject.id.split('/')
  switch (rule) {
    case 'node-offline':
    case 'node-hangs':
    case 'node-ghost':
      return page('wayOut', paths.node(cluster, node))
    case 'node-kernel-not-running':
      return { label: 'actions:node-reboot', plan: { runbook: 'node-power', input: { node, command: 'reboot' } } }
    case 'node-maintenance-long':
      return {
        label: 'actions:node-maintenance-end',
        plan: { runbook: 'node-maintenance', input: { node, on: false } },
      }
    case 'repository-enterprise-without-subscription':
    case 'repository-none-enabled': {
      const runbook = 'node-free-repositories'
      return {
        label: 'findings:verb-freeRepositories',
        link: paths.askRun(cluster, { runbook, given: { node } }),
        runbook,
      }
    }
    case 'ha-reset-node':
    case 'node-rebooted-lately':
      return page('log', paths.node(cluster, node, 'log'))
    default:
      return null
  }
}

function clusterVerb(
  { fix, rule, area, params: { node, storage }, subject, evidence }: FindingRow,
  cluster: string,
): ProblemFix | null {
  const task = subject.kind === 'task' ? subject.id : evidence.find(({ what }) => what.startsWith('UPID:'))?.what
  if (task !== undefined && (fix === 'look-at-task' || fix === 'look-at-backup'))
    return page('log', paths.task(cluster, task))
  if (fix === 'free-storage') return page('freeSpace', paths.storage(cluster, String(node), String(storage), 'content'))
  if (rule === 'backup-job-missing')
    return { label: 'actions:first-backup', link: paths.firstBackup(cluster), runbook: 'backup-job-create' }
  if (fix === 'make-backup-job') {
    const runbook = 'backup-job-create'
    return { label: 'actions:create-backup-job', link: paths.askRun(cluster, { runbook }), runbook }
  }
  if (['mend-backup-job', 'limit-backups', 'run-missed-backup'].includes(fix))
    return page('jobs', paths.backups(cluster))
  if (fix === 'update-nodes') return { label: 'actions:node-update', link: paths.updates(cluster) }
  if (fix === 'grant-reading') return page('permissions', paths.permissions(cluster))
  return area === 'quorum' ? page('wayOut', paths.quorum(cluster)) : null
}

function stewardVerb({ subject }: FindingRow, cluster: string): ProblemFix | null {
  const [detail, id = ''] = subject.id.split('/')
  if (detail === 'notifications') return page('settings', paths.notificationTarget(id))
  if (detail === 'boards') return page('settings', paths.boards())
  if (detail === 'schedules') return page('schedules', paths.schedules(cluster))
  if (detail === 'restore-tests') return page('restoreTests', paths.backups(cluster, 'tests'))
  if (detail === 'data') return page('settings', paths.ownBackup())
  return detail === 'runs' ? page('change', paths.run(cluster, Number(id))) : null
}
