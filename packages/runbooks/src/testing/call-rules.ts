import type { RunbookId } from '@steward/contracts'
import { expect } from 'vitest'
import type { ManualAct, ShellAct } from '../acts.ts'
import { describeManualAct } from '../channel/manual-step.ts'
import type { Step } from '../step.ts'

/** Parameters that turn off one of PVE's own protections. */
const bypasses = [
  'force',
  'forceStop',
  'skiplock',
  'overrule-shutdown',
  'destroy-unreferenced-disks',
  'verify-certificates',
]

const allowed: Partial<Record<RunbookId, readonly string[]>> = {
  // For `startall` it only includes guests without start at boot.
  'cluster-shutdown': ['force', 'overrule-shutdown'],
  'guest-clear-lock': ['skiplock'],
  'guest-delete': ['skiplock'],
  // A VM that may not have booted gets a shutdown before its stop.
  'guest-repair-boot': ['forceStop'],
  'guest-rescue': ['overrule-shutdown'],
  'guest-restore': ['force'],
  'guest-snapshot-delete': ['force'],
  'node-rebuild': ['force'],
  'node-remove': ['force'],
  'replication-remove': ['force'],
  // These delete the volume that the step has created.
  'disk-import': ['undo force'],
  'guest-disk-add': ['undo force'],
  'guest-system-drive': ['undo force'],
  'guest-wanted': ['undo force'],
}

/** Steps that may replace a value from the plan without comparing it first, and why no edit is lost. */
const needNoGuard: Partial<Record<RunbookId, Record<string, string>>> = {
  'guest-clone': { configure: 'the run has just created the guest' },
  'guest-start-elsewhere': { eject: 'it is skipped once the images were replaced' },
  'guest-wanted': { change: 'only for a guest that the run has just created' },
  'ha-clear-error': { disable: 'PVE accepts no other state after an error', wanted: 'it follows that step at once' },
  'node-start-delay': { delay: 'a longer delay is kept' },
}

/** A run can wait for days between its plan and a write, and others may edit the same setting meanwhile. */
function expectGuardedEdit(id: RunbookId, step: Step): void {
  const { act, change = [] } = step
  if (act?.kind !== 'pve' || !change.some(({ from }) => from !== null)) return
  const isGuarded = step.guard !== undefined || step.digest !== undefined || 'digest' in act.parameters
  // PVE refuses to shrink a disk.
  const isResize = typeof act.path === 'string' && act.path.endsWith('/resize')
  expect(isGuarded || isResize || step.id in (needNoGuard[id] ?? {}), `step ${step.id} of ${id} has a guard`).toBe(true)
}

/** What holds for the calls of all runbooks, including those of their undos. */
export function expectSafeCalls(id: RunbookId, steps: readonly Step[]): void {
  for (const step of steps) expectGuardedEdit(id, step)
  for (const { act, undo } of steps) {
    const undoAct = typeof undo === 'object' && 'act' in undo ? undo.act(null) : null
    for (const [call, prefix] of [
      [act, ''],
      [undoAct, 'undo '],
    ] as const) {
      if (call && call.kind !== 'pve') expectTypableCommands(id, call)
      if (call?.kind !== 'pve') continue
      const { parameters, path, shell } = call
      const used = bypasses
        .filter((name) => name in parameters || shell?.includes(`--${name}`))
        .map((name) => prefix + name)
      expect(
        used.filter((name) => !allowed[id]?.includes(name)),
        `protections that ${id} turns off`,
      ).toEqual([])
      // Exports and users run the shell command instead of the call.
      const vmid = typeof path === 'string' ? /\/(?:qemu|lxc)\/(\d+)/.exec(path)?.[1] : undefined
      if (vmid && (shell?.[0] === 'qm' || shell?.[0] === 'pct')) expect(shell, `a command of ${id}`).toContain(vmid)
    }
  }
}

/** A control character would reach the terminal as a key, and could send the command without its user. */
function expectTypableCommands(id: RunbookId, act: ShellAct | ManualAct): void {
  for (const command of describeManualAct(act).commands)
    if (command.kind === 'node') expect(command.line, `a command of ${id}`).toMatch(/^[ -~]+$/)
}
