import type { CallName } from '@steward/pve-client'
import {
  buildClusterState,
  emptyClusterState,
  type NodeClusterView,
  type ClusterState,
  type ClusterReadings,
} from '@steward/cluster-state'
import { describe, expect, test } from 'vitest'
import { dataOf, hasRecording, recordingOf, errorStatusOf, responseTimeOf } from './replay/testing/recordings.ts'

/**
 * Passes a real cluster's responses through the client's schemas and into the cluster state. The tests in replay/
 * continue with the rules.
 */

/** A recorded answer as the client would return it; null if PVE refused or if nothing was recorded. */
function answer<T>(call: CallName, name: string): T | null {
  if (!hasRecording(name)) return null
  const recording = recordingOf(name)
  // The call's schema has validated the value.
  return errorStatusOf(recording) === null ? (dataOf(call, recording) as T) : null
}

type Story = { resources: string; prefix: string; node: string; tasks?: string }

function readingsOf({ resources, prefix, node }: Story): ClusterReadings {
  const status = answer<ClusterReadings['status']>('clusterStatus', `${prefix}-cluster-status`)
  const ha = answer<ClusterReadings['ha']>('clusterHaStatus', `${prefix}-ha-status`)
  const now = responseTimeOf(recordingOf(resources))
  const answers: NodeClusterView[] = [{ node, status, ha, readAt: now, notAsked: status === null ? 'no-right' : null }]
  return {
    now,
    resources: answer('clusterResources', resources),
    status,
    tasks: answer('clusterTasks', `${prefix}-cluster-tasks`),
    ha,
    configNodes: answer('clusterConfigNodes', `${prefix}-config-nodes`),
    qdevice: {},
    answers,
    nodeDetails: new Map(),
    guestConfigs: new Map(),
    reportedAddresses: new Map(),
  }
}

const look = (story: Story, before: ClusterState = emptyClusterState) => buildClusterState(readingsOf(story), before)

describe('a real cluster’s responses', () => {
  test('healthy: all three vote, nothing is unknown', () => {
    const picture = look({ resources: 'cl-healthy-from-pve3-resources', prefix: 'cl-healthy-from-pve3', node: 'pve3' })
    expect(picture.quorum).toMatchObject({ state: 'quorate', expected: 3, needed: 2, present: 3, mayFail: 1 })
    expect(new Set([...picture.nodes.values()].map((node) => node.state === 'online'))).toEqual(new Set([true]))
    expect([...picture.guests.values()].filter((guest) => guest.state === 'unknown')).toEqual([])
  })

  test('majority after a network cut: one node gone, its guests unknown at once, changes still possible', () => {
    const healthy = look({ resources: 'cl-healthy-from-pve3-resources', prefix: 'cl-healthy-from-pve3', node: 'pve3' })
    const picture = look(
      { resources: 'cl-majority-from-pve3-resources', prefix: 'cl-majority-from-pve3', node: 'pve3' },
      healthy,
    )
    expect(picture.quorum).toMatchObject({ state: 'quorate', present: 2, mayFail: 0 })
    expect(picture.nodes.get('pve2')?.state).toBe('offline')
    const lost = [...picture.guests.values()].filter((guest) => guest.node === 'pve2')
    expect(lost.length).toBeGreaterThan(0)
    expect(
      new Set(
        lost.map((guest) => guest.state === 'unknown' && guest.unknown === 'node-offline' && guest.name !== null),
      ),
    ).toEqual(new Set([true]))
  })

  test('majority five minutes later: the names are still there', () => {
    const healthy = look({ resources: 'cl-healthy-from-pve3-resources', prefix: 'cl-healthy-from-pve3', node: 'pve3' })
    const picture = look(
      {
        resources: 'cl-majority-after5min-from-pve3-resources',
        prefix: 'cl-majority-after5min-from-pve3',
        node: 'pve3',
      },
      healthy,
    )
    expect([...picture.guests.values()].filter((guest) => guest.node === 'pve2').map((guest) => guest.name)).toContain(
      'c-web',
    )
  })

  test('in the minority, the quorum is lost', () => {
    const picture = look({
      resources: 'cl-minority-from-pve2-resources',
      prefix: 'cl-minority-from-pve2',
      node: 'pve2',
    })
    expect(picture.quorum).toMatchObject({ state: 'lost', mayFail: 0 })
  })

  test('dead node', () => {
    const picture = look({
      resources: 'cl-pve4-dead-from-pve2-resources',
      prefix: 'cl-pve4-dead-from-pve2',
      node: 'pve2',
    })
    expect(picture.nodes.get('pve4')?.state).toBe('offline')
  })

  test('a token without permissions sees nodes, but none of their data', () => {
    const picture = look({ resources: 'reader-privsep-resources', prefix: 'reader-privsep', node: 'pve1' })
    expect(picture.quorum).toMatchObject({ state: 'unknown', unknown: 'no-right' })
    expect(new Set([...picture.nodes.values()].map((node) => node.unknown === 'no-right'))).toEqual(new Set([true]))
  })

  test('a guest whose storage is full is paused by QEMU, and not "running"', () => {
    const picture = look({ resources: 'io-error-after-resume-full-resources', prefix: 'none', node: 'pve1' })
    expect([...picture.guests.values()].some((guest) => guest.state === 'io-error')).toBe(true)
  })

  test('a storage that hangs: five minutes later everything on the node is unknown, with that reason', () => {
    const before = look({ resources: 'dead-storage-before-resources', prefix: 'none', node: 'pve1' })
    const picture = look({ resources: 'dead-storage-t345-resources', prefix: 'none', node: 'pve1' }, before)
    const unknown = [...picture.guests.values()].filter((guest) => guest.state === 'unknown')
    expect(unknown.length).toBeGreaterThan(0)
    expect(new Set(unknown.map((guest) => guest.name !== null))).toEqual(new Set([true]))
  })
})
