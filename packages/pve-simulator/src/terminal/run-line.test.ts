import { expect, test } from 'vitest'
import { noise } from '../sim/random.ts'
import { buildWorld } from '../world/build.ts'
import { runLine } from './run-line.ts'
import { parseLine } from './syntax.ts'

test.each([
  ['{ true || echo a; } && echo b', 'b\n'],
  ['test -e none && { echo a || echo b; }', ''],
  ['if test -e none; then echo a; fi; if true; then echo fi; fi', 'fi\n'],
  ['{ echo a }', 'bash: syntax error near the end of the line\n'],
  ['echo "${TEXT:?}" > file', 'bash: TEXT: parameter null or not set\n'],
  ['mountpoint -q /mnt || findmnt --fstab /mnt || zpool list tank', "zpool: cannot open 'tank': no such pool\n"],
  ['usermod --add-subgids 44-45 root && tail -n 1 /etc/subgid', 'root:44:2\n'],
  ['touch /etc/pve/nodes/attic/lxc/100.conf', 'touch: File exists\n'],
])('%s', async (line, expected) => {
  const description = { beginsAt: 1e12, nodes: [{ name: 'attic' }], guests: [{ vmid: 100, node: 'attic' }] }
  const world = buildWorld(description, { scenario: 'given', pve: '9.2', speed: 1 })
  expect((await runLine({ world, node: world.node('attic') }, line)).output).toBe(expected)
})

test('any line is either parsed or a syntax error', () => {
  const words = `{ } if then fi while do done ; ; && || | > a a ' " \\ &`.split(' ')
  const outcomes = Array.from({ length: 2000 }, (_, seed) => {
    const line = Array.from({ length: seed % 12 }, (__, at) => words[Math.floor(noise(seed, at) * words.length)])
    try {
      return parseLine(line.join(' ')).constructor
    } catch (error) {
      return Object(error).constructor
    }
  })
  expect(new Set(outcomes)).toEqual(new Set([Array, SyntaxError]))
})
