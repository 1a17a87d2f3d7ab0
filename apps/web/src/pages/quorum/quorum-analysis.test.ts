import type { ClusterStatus, QuorumStatus } from '@steward/contracts'
import { describe, expect, test } from 'vitest'
import { testClusterData, testQuorum } from '../../cluster/testing/world.ts'
import { quorumHeadlineOf, networkPartitionsOf, quorumRecoverySteps, missingQuorumReadings } from './quorum-analysis.ts'

const readSections = (['configNodes', 'qdevice', 'ha'] as const).map((section) => ({
  part: section,
  readAt: 100,
  error: null,
}))
const statusWith = (quorum: Partial<QuorumStatus>, more: Partial<ClusterStatus> = {}) =>
  testClusterData({ cluster: { quorum: testQuorum(quorum), parts: readSections, ...more } }).cluster
const fails = (...quorate: (boolean | null)[]) =>
  quorate.map((after, index) => ({ node: `n${index}`, votes: 2, quorate: after }))

describe('the sentence', () => {
  test.each([
    [fails(true, true, true), 'any', 'fine'],
    [fails(false, false), 'next', 'warn'],
    [fails(true, false), 'some', 'warn'],
    [[], 'uncounted', 'unknown'],
  ] as const)('failures %j: %s', (ifFails, key, level) => {
    expect(quorumHeadlineOf(statusWith({ ifFails: [...ifFails] }))).toEqual({ key, level })
  })

  test('a count that depends on unread data is never shown as healthy', () => {
    const sections = readSections.map((section) =>
      section.part === 'qdevice' ? { ...section, readAt: null } : section,
    )
    const clusterStatus = statusWith({ ifFails: fails(true, true, true) }, { parts: sections })
    expect(missingQuorumReadings(clusterStatus).map(({ name }) => name)).toEqual(['qdevice'])
    expect(quorumHeadlineOf(clusterStatus)).toEqual({ key: 'uncounted', level: 'unknown' })
  })

  test('nodes that are up without hearing each other are apart, silent ones are lost', () => {
    expect(quorumHeadlineOf(statusWith({ state: 'lost' })).key).toBe('lost')
    expect(quorumHeadlineOf(statusWith({ state: 'lost', unheard: [{ node: 'a', by: ['b'] }] })).key).toBe('apart')
  })

  test('a single node wants nothing, and reads nothing', () => {
    const clusterStatus = statusWith({ state: 'single-node', votes: [] }, { parts: [] })
    expect(quorumHeadlineOf(clusterStatus)).toEqual({ key: 'single', level: 'fine' })
    expect(missingQuorumReadings(clusterStatus)).toEqual([])
  })

  test('one member is enough for itself', () => {
    const votes = [{ node: 'a', votes: 1, present: true }]
    expect(quorumHeadlineOf(statusWith({ votes, ifFails: fails(false) })).key).toBe('alone')
  })
})

describe('the steps', () => {
  const view = (node: string, online: string[] | null) => ({
    node,
    quorate: online === null ? null : false,
    online,
    readAt: null,
    notAsked: online === null ? ('offline' as const) : null,
  })
  const votes = (present: Record<string, boolean>) =>
    Object.entries(present).map(([node, here]) => ({ node, votes: 1, present: here }))

  test('nodes that see each other form one partition, and a node that is not seen back is alone', () => {
    const cut = [view('c', ['c']), view('a', ['a', 'b']), view('b', ['a', 'b']), view('d', null)]
    expect(networkPartitionsOf(cut)).toEqual([['a', 'b'], ['c']])
    const stopped = [view('a', ['a', 'b']), view('b', ['a', 'b']), view('c', ['a', 'b', 'c'])]
    expect(networkPartitionsOf(stopped)).toEqual([['a', 'b'], ['c']])
  })

  test('nothing to do while all are there', () => {
    expect(quorumRecoverySteps(testQuorum())).toEqual([])
  })

  test('after a lost quorum the network is checked first, then silent nodes, and running nodes are not offered for removal', () => {
    const steps = quorumRecoverySteps(
      testQuorum({
        state: 'lost',
        present: 1,
        needed: 2,
        votes: votes({ a: true, b: false, c: false }),
        views: [view('a', ['a']), view('b', ['b']), view('c', null)],
        unheard: [
          { node: 'a', by: ['b'] },
          { node: 'b', by: ['a'] },
        ],
        ifReturns: [
          { node: 'b', votes: 2, quorate: true },
          { node: 'c', votes: 2, quorate: true },
        ],
      }),
    )
    expect(steps.map(({ kind }) => kind)).toEqual(['network', 'back', 'wait', 'last'])
    expect(steps[0]).toMatchObject({ sides: [['a'], ['b']] })
    expect(steps[1]).toMatchObject({ say: 'Any', returns: [{ node: 'c' }] })
    expect(steps[3]).toMatchObject({
      doubts: [
        { node: 'b', up: true },
        { node: 'c', up: false },
      ],
    })
  })

  test('when no single one is enough, the number that is missing is said', () => {
    const returns = ['b', 'c', 'd', 'e'].map((node) => ({ node, votes: 2, quorate: false }))
    const [first] = quorumRecoverySteps(
      testQuorum({ state: 'lost', present: 1, needed: 3, votes: [], ifReturns: returns }),
    )
    expect(first).toMatchObject({ kind: 'back', say: 'More', missing: 2 })
  })

  test('with quorum, who is missing comes back or goes for good', () => {
    expect(quorumRecoverySteps(testQuorum({ votes: votes({ a: true, b: true, c: false }) }))).toEqual([
      { kind: 'return', nodes: ['c'] },
    ])
  })
})
