import * as z from 'zod'
import { defineRunbook, type Permission } from '../../define-runbook.ts'
import { isStepFinished } from '../../engine/record.ts'
import { say } from '../../say.ts'
import { shutdownChecks } from './checks.ts'
import { haHandlingOf } from './order.ts'
import { inheritFrom } from './power-cut.ts'
import { readBeforeShutdown } from './read.ts'
import type { Readings } from './readings.ts'
import { startStagesOf } from './start-steps.ts'
import { stepIds } from './step-ids.ts'
import { stopStagesOf } from './stop-steps.ts'
import { describeShutdown, describeStop } from './summary.ts'

/** Shuts down all guests and nodes, waits while they are off, and brings back what ran. */
export const clusterShutdown = defineRunbook<object, Readings>({
  id: 'cluster-shutdown',
  traits: {
    keepsSignIn: true,
    stopsCluster: describeStop,
    emergency: { isNow: ({ isPowerCut }) => isPowerCut === true },
  },
  input: z
    .object({})
    .describe('Shut down all guests and nodes. The run ends when the nodes are back and all guests that ran run again'),
  subject: () => ({ kind: 'cluster', id: 'power' }),
  changes: ['ha'],
  async read(_, pve) {
    const powerCut = pve.safety.powerCut()
    if (!powerCut) return readBeforeShutdown(pve)
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the server passes those of a run of this runbook
    const previous = powerCut.previous as Readings | null
    return inheritFrom(previous, { ...(await readBeforeShutdown(pve, { skipsSilentNodes: true })), isPowerCut: true })
  },
  title: () => say('cluster-shutdown.title'),
  checks: (_, readings) => shutdownChecks(readings),
  summary: (_, readings) => describeShutdown(readings),
  // Guests are not locked, so that a user can start one while the run waits for a late node.
  locks: (_, { nodes, isPowerCut }) =>
    isPowerCut
      ? []
      : [{ kind: 'cluster', id: 'ha' }, ...nodes.map(({ name }) => ({ kind: 'node', id: name }) as const)],
  steps: (_, readings, known) =>
    [...stopStagesOf(readings), ...startStagesOf(readings, known)].flatMap(({ steps }) => steps),
  impact: (_, { running }) =>
    running.length === 0
      ? { downtime: 'none', data: 'none', says: null }
      : { downtime: 'off', data: 'unsaved-work', says: say('cluster-shutdown.costs') },
  confirm: (_, { name }) => name,
  permissions: [
    { privilege: 'Sys.PowerMgmt' },
    { privilege: 'Sys.Audit', on: '/', beforeReading: true },
    // A guest that the user cannot see would go off with its node, and not be started again.
    { privilege: 'VM.Audit', on: '/vms', beforeReading: true },
    { privilege: 'VM.PowerMgmt', on: '/vms', beforeReading: true },
    (_, readings) => furtherPermissions(readings),
  ],
  cleanUp(_, { held, restoresHeld }, { steps, endedAt }) {
    const recordOf = (id: string) => steps.find((step) => step.id === id)
    const vmids = held.flatMap(({ vmid }) => {
      const release = recordOf(stepIds.release(vmid))
      return release && !isStepFinished(release) && recordOf(stepIds.hold(vmid))?.state !== 'waiting' ? vmid : []
    })
    return restoresHeld && vmids.length > 0
      ? { runbook: 'start-at-boot-restore', input: { vmids }, at: endedAt ?? 0 }
      : null
  },
})

function furtherPermissions(readings: Readings): Permission[] {
  const { nodes, held, ceph } = readings
  const { disarms, byRequest } = haHandlingOf(readings)
  return [
    ...nodes.map(({ name }) => ({ path: `/nodes/${name}`, privilege: 'Sys.PowerMgmt' })),
    ...held.map(({ vmid }) => ({ path: `/vms/${vmid}`, privilege: 'VM.Config.Options' })),
    ...(disarms || byRequest ? [{ path: '/', privilege: 'Sys.Console' }] : []),
    ...(typeof ceph === 'object' && !ceph.noout ? [{ path: '/', privilege: 'Sys.Modify' }] : []),
  ]
}
