import { testChecks } from '../testing/tables.ts'

const mibPerGib = 1024
const withGib = (gib: number) => ({ input: { memory: gib * mibPerGib } })

testChecks('guest-config', { input: { vmid: 101, memory: 4096 } }, [
  ['no node has that much memory', withGib(4096), 'memory.over-nodes'],
  ['the largest has just enough', withGib(64), null],
  ['the size of one is not known', { ...withGib(4096), cedar: { memoryMax: null } }, null],
  ['it is only the limit of a container', { ...withGib(4096), guest: { kind: 'lxc' } }, null],
])

testChecks('guest-clones', { input: { vmid: 101, name: 'copy', count: 2, start: false } }, [
  ['the clones get more than any node has', withGib(4096), 'memory.over-nodes'],
])
