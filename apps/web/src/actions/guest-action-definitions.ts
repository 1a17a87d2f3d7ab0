import type { GuestRow, RunbookId, InputOf, RunRequest } from '@steward/contracts'
import { suggestSnapshotName } from '@steward/pve-format'
import { hasCrashed, reachOf } from '@steward/verdicts'
import type { ActionName } from '../messages/index.ts'
import { type GuestTab, paths } from '../routes/index.ts'
import { bulkPlanSearch, toPlanSearch, type FormRequest } from '../runs/index.ts'
import { cleanText, type IconName } from '../ui/index.ts'
import type { Action, ActionContext, ActionGroup, ActionTarget } from './action.ts'
import { isStuckShutdown } from '../cluster/index.ts'

type Of<Result> = (guest: GuestRow, context: ActionContext) => Result
type OfMany = (vmids: readonly number[], context: ActionContext) => ActionTarget

export type GuestActionDefinition = {
  id: ActionName
  icon: IconName
  group: ActionGroup
  /** Absent if the action only opens a page. */
  runbook?: RunbookId
  target: Of<ActionTarget>
  /** The bulk version of the action, for several guests. */
  bulk?: OfMany
  /** Whether the action makes sense in the guest's state. */
  fits?: Of<boolean>
  off?: Of<string | null>
  head?: Of<Action['head']>
  /** Whether the action also, or only, applies to templates. Most do not, because templates never run. */
  templates?: 'too' | 'only'
  /** Also offered to users who only see their own guests. */
  forOwners?: true
  /** The action cuts the guest's power. */
  isAbrupt?: true
  /** One of the guest's tabs has the action, so its menu does not. */
  isInTab?: true
}

/** An unknown state rules out no action. */
const isUnknown = ({ unknown, state }: GuestRow) => unknown !== null || state === 'unknown' || state === 'other'
const isPaused = ({ state, lock }: GuestRow) => state === 'paused' || state === 'suspended' || lock === 'suspended'
const mayBeOn = (guest: GuestRow) => isUnknown(guest) || guest.state !== 'stopped'
const mayBeOff = (guest: GuestRow) => isUnknown(guest) || (guest.state === 'stopped' && !isPaused(guest))
const isListening = (guest: GuestRow) =>
  isUnknown(guest) || (mayBeOn(guest) && !isPaused(guest) && !hasCrashed(guest.state))
const isVm = ({ kind }: GuestRow) => kind === 'qemu'
const wasRunning = ({ unknown, rawState }: GuestRow) => unknown !== null && rawState === 'running'
const hangs: Of<boolean> = (guest, { isShutdownOverdue, findingsOf }) =>
  mayBeOn(guest) && (isShutdownOverdue(guest.id) || findingsOf(guest).some(isStuckShutdown))
const isRepairedBy =
  (runbook: RunbookId): Of<boolean> =>
  (guest, { findingsOf, offered }) =>
    offered.has(runbook) && findingsOf(guest).some(({ repairs }) => repairs?.[0]?.runbook === runbook)
const hasStaleLock = isRepairedBy('guest-clear-lock')
const usualUnlessHanging: Of<Action['head']> = (guest, context) => (hangs(guest, context) ? undefined : 'usual')

const many =
  (action: Parameters<typeof bulkPlanSearch>[0], word?: string): OfMany =>
  (vmids, { cluster }) => ({ link: paths.planRun(cluster, bulkPlanSearch(action, vmids, word)) })
const formOfMany =
  (runbook: RunbookId): OfMany =>
  (vmids, { cluster }) => ({ link: paths.askRun(cluster, { runbook, vmid: vmids.join(',') }) })

type Opens = Pick<GuestActionDefinition, 'runbook' | 'target'>
const power = (
  action: InputOf<'guest-power'>['action'],
  how: 'start' | 'confirm' = 'confirm',
): Opens & { group: 'power' } => ({
  group: 'power',
  runbook: 'guest-power',
  target: (guest) => {
    const request: RunRequest = { runbook: 'guest-power', input: { vmid: guest.vmid, action } }
    return how === 'start' ? { start: request } : { confirm: request }
  },
})
const form = (runbook: RunbookId): Opens => ({
  runbook,
  target: ({ vmid }, context) => formOfMany(runbook)([vmid], context),
})
const dialog = (request: Omit<FormRequest, 'guest'>): Opens => ({
  runbook: request.runbook,
  target: (guest) => ({ dialog: { ...request, guest } }),
})
const tab = (name: GuestTab): Opens => ({ target: ({ id }, { cluster }) => ({ link: paths.guest(cluster, id, name) }) })

const onlineNodes = ({ nodes }: ActionContext) => nodes.filter((row) => reachOf(row).isMember).map(({ name }) => name)
const toNode = ({ t }: ActionContext, node: string) => t('actions:migrateToNode', { node: cleanText(node, 63).plain })

/** All guest actions, in menu order. An action on a single disk or setting belongs to that row instead. */
export const guestActionDefinitions: readonly GuestActionDefinition[] = [
  {
    id: 'console',
    icon: 'pc',
    group: 'rare',
    target: ({ id }, { cluster }) => ({ link: paths.console(cluster, id) }),
    // A crashed VM's last screen often shows the cause.
    fits: ({ state }, { mayOpenConsole }) => mayOpenConsole && (state === 'running' || hasCrashed(state)),
    head: () => 'usual',
    forOwners: true,
  },
  {
    id: 'rescue',
    icon: 'stop',
    group: 'power',
    runbook: 'guest-rescue',
    target: ({ vmid }) => ({ confirm: { runbook: 'guest-rescue', input: { vmid, after: 'off' } } }),
    bulk: many('rescue'),
    fits: hangs,
    head: () => 'fix',
    forOwners: true,
  },
  {
    id: 'start',
    icon: 'play',
    ...power('start', 'start'),
    bulk: many('start'),
    fits: mayBeOff,
    // Do not offer Start for a guest that may still be running: it could end up running twice.
    off: (guest, { t }) => (wasRunning(guest) ? t('actions:off-was-running') : null),
    head: (guest) => (wasRunning(guest) ? undefined : 'usual'),
    forOwners: true,
  },
  { id: 'resume', icon: 'play', ...power('resume', 'start'), fits: isPaused, head: () => 'usual', forOwners: true },
  {
    id: 'reboot',
    icon: 'restart',
    ...power('reboot'),
    bulk: many('reboot'),
    fits: isListening,
    head: usualUnlessHanging,
    forOwners: true,
  },
  {
    id: 'shutdown',
    icon: 'power',
    ...power('shutdown'),
    bulk: many('shutdown'),
    fits: isListening,
    head: usualUnlessHanging,
    forOwners: true,
  },
  { id: 'pause', icon: 'minus', ...power('pause'), fits: (guest) => isVm(guest) && isListening(guest) },
  { id: 'hibernate', icon: 'box', ...power('hibernate'), fits: (guest) => isVm(guest) && mayBeOn(guest) },
  {
    id: 'stop',
    icon: 'stop',
    ...power('stop'),
    bulk: many('stop'),
    // Force stop takes its place.
    fits: (guest, context) => mayBeOn(guest) && !hangs(guest, context),
    isAbrupt: true,
  },
  { id: 'reset', icon: 'restart', ...power('reset'), fits: (guest) => isVm(guest) && mayBeOn(guest), isAbrupt: true },
  {
    id: 'snapshot',
    icon: 'camera',
    group: 'backup',
    ...dialog({ runbook: 'guest-snapshot', main: ['name'] }),
    bulk: (vmids, context) => many('snapshot', suggestSnapshotName(new Date()))(vmids, context),
    forOwners: true,
  },
  {
    id: 'backup',
    icon: 'backup',
    group: 'backup',
    ...dialog({ runbook: 'guest-backup', main: ['storage'] }),
    bulk: (vmids, context) => {
      const names = new Set(
        context.storages.flatMap(({ storage, content }) => (content.includes('backup') ? [storage] : [])),
      )
      return {
        choices: [...names].map((name) => ({
          label: context.t('actions:backupToStorage', { storage: cleanText(name, 63).plain }),
          target: many('backup', name)(vmids, context),
        })),
      }
    },
    templates: 'too',
    forOwners: true,
  },
  { id: 'restore', icon: 'undo', group: 'backup', ...tab('backups'), templates: 'too' },
  {
    id: 'restore-test',
    icon: 'check',
    group: 'backup',
    runbook: 'restore-test',
    target: ({ vmid }) => ({ confirm: { runbook: 'restore-test', input: { vmid } } }),
    isInTab: true,
    templates: 'too',
  },
  {
    id: 'save-point',
    icon: 'clock',
    group: 'backup',
    ...form('save-point'),
    bulk: formOfMany('save-point'),
    isInTab: true,
  },
  {
    id: 'guest-update',
    icon: 'download',
    group: 'change',
    ...tab('updates'),
    runbook: 'guest-update',
    bulk: (vmids, { cluster }) => ({
      link: paths.planRun(cluster, toPlanSearch({ runbook: 'guests-update', input: { vmids: [...vmids] } })),
    }),
  },
  { id: 'hardware', icon: 'pencil', group: 'change', ...tab('hardware'), isInTab: true, templates: 'too' },
  { id: 'options', icon: 'settings', group: 'change', ...tab('options'), isInTab: true, templates: 'too' },
  {
    id: 'migrate',
    icon: 'arrow',
    group: 'change',
    runbook: 'guest-migrate',
    target: (guest, context) => ({
      choices: [
        ...onlineNodes(context)
          .filter((target) => target !== guest.node)
          .map((target): { label: string; target: ActionTarget } => ({
            label: toNode(context, target),
            target: { start: { runbook: 'guest-migrate', input: { vmid: guest.vmid, target } } },
          })),
        {
          label: context.t('actions:moreOptions'),
          target: dialog({ runbook: 'guest-migrate', main: ['target', 'storage'] }).target(guest, context),
        },
      ],
    }),
    bulk: (vmids, context) => {
      const nodes = context.nodes.length > 1 ? onlineNodes(context) : []
      return {
        choices: nodes.map((node) => ({ label: toNode(context, node), target: many('migrate', node)(vmids, context) })),
      }
    },
    fits: (_, { nodes }) => nodes.length !== 1,
    templates: 'too',
  },
  {
    id: 'clone',
    icon: 'plus',
    group: 'change',
    ...dialog({ runbook: 'guest-clones', main: ['name', 'start'], opensResult: true }),
    head: ({ template }) => (template ? 'usual' : undefined),
    templates: 'too',
  },
  {
    id: 'ssh-key',
    icon: 'lock',
    group: 'change',
    ...form('guests-ssh-key'),
    bulk: formOfMany('guests-ssh-key'),
    fits: isListening,
  },
  {
    id: 'share',
    icon: 'user',
    group: 'change',
    ...dialog({ runbook: 'guest-share', main: ['user', 'userid', 'level'], opensResult: true }),
  },
  { id: 'template', icon: 'template', group: 'change', ...form('template-from-guest'), fits: isVm },
  { id: 'template-test', icon: 'check', group: 'change', ...form('template-test'), fits: isVm, templates: 'only' },
  {
    id: 'template-rebuild',
    icon: 'restart',
    group: 'change',
    runbook: 'template-create',
    target: ({ id }, { cluster }) => ({ link: paths.askRun(cluster, { runbook: 'template-create', from: id }) }),
    fits: isVm,
    templates: 'only',
  },
  {
    id: 'clear-lock',
    icon: 'lock',
    group: 'change',
    runbook: 'guest-clear-lock',
    target: (guest) => ({ confirm: { runbook: 'guest-clear-lock', input: { vmid: guest.vmid } } }),
    bulk: many('clear-lock'),
    fits: ({ lock }) => lock !== null && lock !== 'suspended',
    head: (guest, context) => (hasStaleLock(guest, context) ? 'fix' : undefined),
    templates: 'too',
  },
  {
    id: 'diagnose',
    icon: 'search',
    group: 'rare',
    target: ({ id }, { cluster }) => ({ link: paths.diagnose(cluster, id) }),
  },
  {
    id: 'yaml',
    icon: 'paper',
    group: 'rare',
    ...form('guests-wanted'),
    bulk: formOfMany('guests-wanted'),
    templates: 'too',
  },
  {
    id: 'delete',
    icon: 'x',
    group: 'rare',
    runbook: 'guest-delete',
    target: (guest, { cluster }) => ({
      link: paths.planRun(cluster, toPlanSearch({ runbook: 'guest-delete', input: { vmid: guest.vmid } })),
    }),
    templates: 'too',
  },
]
