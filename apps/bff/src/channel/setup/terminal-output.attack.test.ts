import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { buildTerminalCommand } from '../install.ts'
import { createTerminalOutput } from './terminal-output.ts'

const [real, forged] = [`SHA256:${'A'.repeat(43)}`, `SHA256:${'B'.repeat(43)}`]
const start = '\u001b[?2004l\rReceiving ssh-access.sh\r\n'
const keyLine = (key: string) => `pve: Host key ${key}\r\n`

function read(...chunks: string[]) {
  let sent = 0
  const output = createTerminalOutput(() => (sent += 1))
  for (const chunk of chunks) output.add(Buffer.from(chunk))
  return { sent, hostKey: output.reportOf('pve', 'install').hostKey }
}

test.each([
  ['before the command', [keyLine(forged), start, keyLine(real)], real],
  ['by another node', [start, `pve2: ${keyLine(forged)}`, keyLine(real)], real],
  ['beside the true one', [start, keyLine(forged), keyLine(real)], null],
])('a host key that is printed %s is not taken', (_, chunks, hostKey) => {
  expect(read(...chunks).hostKey).toBe(hostKey)
})

test('the script is sent once, and not for the echo of the command at any width', () => {
  const command = buildTerminalCommand('key', {})
  for (let width = 1; width < 100; width += 1)
    expect(read(command.replaceAll(new RegExp(`.{${width}}`, 'g'), '$&\r\n'), '\r\n').sent).toBe(0)
  expect(read(start, start).sent).toBe(1)
})

test('other output and the size of frames make no difference', async () => {
  await fc.assert(
    fc.property(
      fc.string({ unit: 'binary-ascii', maxLength: 3000 }),
      fc.integer({ min: 1, max: 80 }),
      (noise, size) => {
        const text = [noise, start, noise, keyLine(real), noise].join('\n')
        expect(read(...text.match(new RegExp(`.{1,${size}}`, 'gs'))!)).toEqual({ sent: 1, hostKey: real })
      },
    ),
    { seed: 1, numRuns: 200 },
  )
})
