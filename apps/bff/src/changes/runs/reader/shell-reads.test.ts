import { expect, test } from 'vitest'
import { shellReads } from './shell-reads.ts'

const schedule = { kind: 'token', owner: 'root@pam', sshNodes: ['elm'] }

test.each<[{ user?: string; actor?: object; node?: string; cut?: boolean }, string | undefined]>([
  [{}, 'ash'],
  [{ node: 'elm' }, 'elm'],
  [{ node: 'oak' }, undefined],
  [{ cut: true }, undefined],
  [{ user: 'ann@pve' }, undefined],
  [{ actor: schedule }, 'elm'],
  [{ actor: schedule, node: 'ash' }, undefined],
])('only complete output from a permitted node is used: %j', async ({ node, cut, ...run }, expected) => {
  const channel = {
    provenNodes: async () => new Map(['ash', 'elm'].map((node) => [node, new Set<string>()])),
    ask: async (_: string, output: string) => ({ output, cut }),
  }
  const read = shellReads({ channel, user: 'root@pam', actor: { kind: 'user' }, ...run } as never)
  expect((await read({ name: 'pvecm-status' }, node))?.output).toBe(expected)
})

test.each([
  ['root@pam', { name: 'zfs-datasets', of: 'tank', withSnapshots: true }, 'ash'],
  ['root@pam', { name: 'pvecm-status' }, undefined],
  ['ann@pve', { name: 'zfs-datasets', of: 'tank', withSnapshots: true }, undefined],
  [undefined, { name: 'zfs-datasets', of: 'tank', withSnapshots: true }, undefined],
] as const)(
  'without confirmed nodes, a token that is a schedule of %s asks for %j at %s',
  async (owner, command, expected) => {
    const channel = {
      provenNodes: async () => new Map([['ash', new Set<string>()]]),
      ask: async (_: string, output: string) => ({ output }),
    }
    const read = shellReads({
      channel,
      user: 'root@pam!nightly',
      actor: { kind: 'token', scope: 'all', owner },
    } as never)
    expect((await read(command, 'ash'))?.output).toBe(expected)
  },
)
