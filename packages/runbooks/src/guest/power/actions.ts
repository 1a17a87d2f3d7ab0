import type { RunImpact } from '@steward/contracts'
import type { GuestNow } from '../../pve-reader.ts'
import type { PveWrite } from '../../pve-write.ts'
import { say, type RunMessageKey } from '../../say.ts'
import type { Step } from '../../step.ts'
import { noImpact } from '../../define-runbook.ts'

export const powerActions = ['start', 'shutdown', 'stop', 'reboot', 'reset', 'pause', 'hibernate', 'resume'] as const
export type PowerAction = (typeof powerActions)[number]

export type ActionDefinition = {
  call: Extract<PveWrite, `${string}{vmid}/status/${string}`>
  parameters?: { todisk: true }
  /**
   * Task types for VMs, containers and guests of HA (qemu-server: src/PVE/API2/Qemu.pm; pve-container:
   * src/PVE/API2/LXC/Status.pm).
   */
  tasks: readonly string[]
  shell: (vmid: number, tool: string) => readonly string[]
  reached(guest: GuestNow, before: Before, now: number): boolean
  undo: Step['undo']
  impact: RunImpact
}
export type Before = { uptime: number; at: number }

const off = (guest: GuestNow) => guest.status === 'stopped'
/** Whether the guest is running and not paused: PVE also reports "running" if QEMU was paused or waits for its disk. */
export const isRunning = (guest: GuestNow) =>
  guest.status === 'running' &&
  (guest.qmp === null || guest.qmp === 'running') &&
  guest.lock !== 'suspending' &&
  guest.lock !== 'suspended'
const restarted = (guest: GuestNow, { at }: Before, now: number) =>
  guest.status === 'running' && guest.uptime <= now - at + 2
/** Uptimes are rounded, and read a moment after the clock. */
export const hasStartedSince = (guest: GuestNow, before: Before, now: number) =>
  before.at > 0 && guest.status === 'running' && now - guest.uptime > before.at + 2
const cannotGoBack = (key: RunMessageKey): Step['undo'] => ({ notPossible: say(key) })

export const actionDefinitions: Readonly<Record<PowerAction, ActionDefinition>> = {
  start: {
    call: 'POST /nodes/{node}/{kind}/{vmid}/status/start',
    tasks: ['qmstart', 'vzstart', 'hastart'],
    shell: (vmid, tool) => [tool, 'start', String(vmid)],
    reached: isRunning,
    undo: cannotGoBack('power.undo-start'),
    impact: noImpact,
  },
  shutdown: {
    call: 'POST /nodes/{node}/{kind}/{vmid}/status/shutdown',
    tasks: ['qmshutdown', 'vzshutdown', 'hastop'],
    shell: (vmid, tool) => [tool, 'shutdown', String(vmid)],
    reached: off,
    undo: cannotGoBack('power.undo-shutdown'),
    impact: { downtime: 'off', data: 'none', says: null },
  },
  stop: {
    call: 'POST /nodes/{node}/{kind}/{vmid}/status/stop',
    tasks: ['qmstop', 'vzstop', 'hastop'],
    shell: (vmid, tool) => [tool, 'stop', String(vmid)],
    reached: off,
    undo: cannotGoBack('power.undo-off'),
    impact: { downtime: 'off', data: 'unsaved-work', says: say('power.stop-costs') },
  },
  reboot: {
    call: 'POST /nodes/{node}/{kind}/{vmid}/status/reboot',
    tasks: ['qmreboot', 'vzreboot'],
    shell: (vmid, tool) => [tool, 'reboot', String(vmid)],
    reached: restarted,
    undo: cannotGoBack('power.undo-reboot'),
    impact: { downtime: 'restart', data: 'none', says: null },
  },
  reset: {
    call: 'POST /nodes/{node}/qemu/{vmid}/status/reset',
    tasks: ['qmreset'],
    shell: (vmid, tool) => [tool, 'reset', String(vmid)],
    // The process stays the same, so only the task's end shows a reset.
    reached: isRunning,
    undo: cannotGoBack('power.undo-reboot'),
    impact: { downtime: 'restart', data: 'unsaved-work', says: say('power.stop-costs') },
  },
  pause: {
    call: 'POST /nodes/{node}/{kind}/{vmid}/status/suspend',
    tasks: ['qmpause'],
    shell: (vmid, tool) => [tool, 'suspend', String(vmid)],
    reached: (guest) => guest.qmp === 'paused',
    undo: 'nothing-to-undo',
    impact: { downtime: 'paused', data: 'none', says: null },
  },
  hibernate: {
    call: 'POST /nodes/{node}/{kind}/{vmid}/status/suspend',
    parameters: { todisk: true },
    tasks: ['qmsuspend'],
    shell: (vmid, tool) => [tool, 'suspend', String(vmid), '--todisk', '1'],
    reached: (guest) => off(guest) && guest.lock === 'suspended',
    undo: cannotGoBack('power.undo-hibernate'),
    impact: { downtime: 'off', data: 'none', says: null },
  },
  resume: {
    call: 'POST /nodes/{node}/{kind}/{vmid}/status/resume',
    tasks: ['qmresume'],
    shell: (vmid, tool) => [tool, 'resume', String(vmid)],
    reached: isRunning,
    undo: 'nothing-to-undo',
    impact: noImpact,
  },
}
