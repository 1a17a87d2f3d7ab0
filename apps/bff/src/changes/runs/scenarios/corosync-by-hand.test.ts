import { spawnSync } from 'node:child_process'
import { findRunbook, outputLookupFor } from '@steward/runbooks'
import { expect, test } from 'vitest'

const node = (name: string, id: number, address = `10.0.0.${id}`) =>
  `  node {\n    name: ${name}\n    nodeid: ${id}\n    quorum_votes: 1\n    ring0_addr: ${address}\n  }\n`
const file = (nodes: string, version: number) =>
  `nodelist {\n${nodes}}\n\ntotem {\n  cluster_name: lab\n  config_version: ${version}\n}\n`
const member = (name: string, address: string) => ({ name, votes: 1, links: { '0': address } })
const others = [member('pve10', '10.0.0.10'), member('pve3', '10.0.0.3')]

type Steps = ReturnType<NonNullable<ReturnType<typeof findRunbook>>['steps']>
/** The command that a user runs, without its files. */
function editOf(steps: Steps | undefined): string {
  const act = steps?.[0]?.act
  const lines = act?.kind === 'person' ? (act.commands[0]?.lines ?? []) : []
  return lines.find((line) => line.startsWith('sed '))?.replace(/ \/etc\/pve\/corosync\.conf > .*/, '') ?? ''
}

test('without quorum, the command for a user changes only one address and the version', () => {
  const members = [member('pve1', '10.0.0.1'), ...others]
  const alone = { reached: ['pve1', 'pve10'], version: 8, files: null, addresses: members }
  const readings = { members, quorate: false, version: 7, file: null, foreign: [], alone }
  const wanted = [member('pve1', '10.0.9.1'), ...others]
  const edit = editOf(
    findRunbook('corosync-edit')?.steps({ members: wanted }, readings, outputLookupFor({ steps: [] })),
  )
  const rest = node('pve10', 10) + node('pve3', 3)
  const { stdout } = spawnSync('sh', ['-c', edit], { input: file(node('pve1', 1) + rest, 7), encoding: 'utf8' })
  expect(stdout).toBe(file(node('pve1', 1, '10.0.9.1') + rest, 8))
})

test('the command finds an address above the name of its node, and two that are exchanged', () => {
  const members = [member('pve1', '10.0.0.1'), ...others]
  const readings = {
    members,
    quorate: false,
    version: 7,
    file: null,
    foreign: [],
    alone: { reached: ['pve1', 'pve10'], version: 8, files: null, addresses: members },
  }
  const wanted = [member('pve1', '10.0.0.10'), member('pve10', '10.0.0.1'), member('pve3', '10.0.0.3')]
  const odd = (first: string, second: string, version: number) =>
    `totem {\n\tconfig_version: ${version}\n}\nnodelist {\n node {\n\tring0_addr: ${first}\n\tname: pve1\n }\n node {\n  name: pve10\n  ring0_addr: ${second}\n }\n}\n`
  const edit = editOf(
    findRunbook('corosync-edit')?.steps({ members: wanted }, readings, outputLookupFor({ steps: [] })),
  )
  const { stdout } = spawnSync('sh', ['-c', edit], { input: odd('10.0.0.1', '10.0.0.10', 7), encoding: 'utf8' })
  expect(stdout).toBe(odd('10.0.0.10', '10.0.0.1', 8))
})
