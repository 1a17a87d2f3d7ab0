import { nodeOffline, noQuorum } from '../testing/rows.ts'
import { stopped, task } from '../testing/samples.ts'
import type { Situation } from '../testing/situation.ts'
import { testChecks, testGuard, type Row } from '../testing/tables.ts'

const request = (input: object = {}): Situation => ({ input: { node: 'alder', ...input } })

const noNode: Row = ['the node does not exist', { alder: null }, 'node-power.missing']

testChecks('node-power', request({ command: 'reboot' }), [noNode, nodeOffline])

testGuard('node-power', 'shutdown', { ...request({ command: 'shutdown', empty: true }), guest: stopped }, [
  ['a guest starts on the emptied node', { guest: { status: 'running' } }, 'node-power.came'],
])

testChecks('node-maintenance', request({ on: true }), [noNode, nodeOffline, noQuorum])

testChecks('node-empty', request(), [nodeOffline, ['it has no guests', { guest: null }, 'empty.none']])

testChecks('node-refill', { ...request({ vmids: [101], ha: false }), guest: { node: 'beech' } }, [
  nodeOffline,
  ['the guests are back', { guest: { node: 'alder' } }, 'refill.none'],
])

testChecks('node-retire', { ...request(), guest: null }, [
  nodeOffline,
  noQuorum,
  ['a guest cannot move', { guest: { lock: 'backup' } }, 'retire.stay'],
  ['it is joining', { tasks: [task('clusterjoin')] }, 'retire.joining'],
  ['another task runs', { tasks: [task('vncshell')] }, null],
])

testChecks('node-end-task', { input: { upid: task('vzdump').upid }, tasks: [task('vzdump')] }, [
  ['only another task runs', { tasks: [task('qmmove')] }, 'end.gone'],
])

const repositories = (standard: object[]): Situation => ({
  'GET /nodes/{node}/apt/repositories': { files: [], 'standard-repos': standard },
  'GET /nodes/{node}/subscription': { status: 'notfound' },
})
testChecks('node-free-repositories', { ...request(), ...repositories([{ handle: 'enterprise' }]) }, [
  nodeOffline,
  ['the repositories cannot be read', repositories([]), 'sources.untold'],
])

const notes: Situation = {
  ...request({ before: '', notes: 'mine' }),
  'GET /nodes/{node}/config': { description: '', digest: 'd1' },
}
const edited: Row = [
  'somebody else edits the notes',
  { 'GET /nodes/{node}/config': { description: 'theirs', digest: 'd2' } },
  'notes.changed',
]

testChecks('node-notes', notes, [noQuorum, edited])

testGuard('node-notes', 'notes', notes, [edited])

const service: Situation = { ...request({ service: 'corosync' }), 'node.service': 'stopped', 'node.lastLogLine': null }
testChecks('node-start-service', service, [noNode, ['the service runs', { 'node.service': 'running' }, 'service.runs']])

testGuard('node-start-service', 'start', service, [noNode])
