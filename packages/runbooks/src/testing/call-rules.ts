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
  'guest-clear-lock': ['skiplock'],
  'guest-delete': ['skiplock'],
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

/** What holds for the calls of all runbooks, including those of their undos. */
export function expectSafeCalls(id: RunbookId, steps: readonly Step[]): void {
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
