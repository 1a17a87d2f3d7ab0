import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { ConsoleFailed } from './console-stream.ts'
import { parseProcesses } from './processes.ts'
import { readFrame } from './screenshot.ts'

const seeded = { seed: 38, numRuns: 300 }

test('processes are read between the prompt and the end mark', () => {
  const output = '\u001b[1m~ # \u001b[0mecho @@ "END"\r\n@@ /proc/1 init\r\n@@ /proc/42 my server\r\n'
  expect(parseProcesses(output)).toBeNull()
  expect(parseProcesses(`${output}@@ END\r\n@@ /proc/7 late\r\n`)).toEqual([
    { pid: 1, name: 'init' },
    { pid: 42, name: 'my server' },
  ])
})

test('whatever a container prints, names are short and printable', async () => {
  const noise = fc.string({ unit: fc.nat(255).map((byte) => String.fromCodePoint(byte)), maxLength: 30 })
  const line = fc.oneof(
    noise,
    fc.tuple(fc.integer(), fc.oneof(noise, fc.string())).map(([pid, name]) => `@@ /proc/${pid} ${name}`),
  )
  await fc.assert(
    fc.property(fc.array(line), (lines) => {
      for (const { pid, name } of parseProcesses(`${lines.join('\n')}\n@@ END\n`) ?? []) {
        expect(Number.isSafeInteger(pid) && pid >= 0).toBe(true)
        expect(name).toMatch(/^[ -~]{1,15}$/)
      }
    }),
    seeded,
  )
})

function streamOf(data: Buffer) {
  let at = 0
  return {
    write: () => undefined,
    async read(bytes: number) {
      at += bytes
      if (at > data.length) throw new ConsoleFailed('the console was closed')
      return data.subarray(at - bytes, at)
    },
  }
}

const serverInit = (width: number, height: number) => [0, width, 0, height, ...Buffer.alloc(20)]
const update = [0, 0, 0, 1]
const rectangle = (width: number, height: number) => [0, 0, 0, 0, 0, width, 0, height]
/** A screen that is resized to 2 × 1, and then sends a red and a blue pixel. */
const session = Buffer.from(
  [
    serverInit(1, 1),
    [...update, ...rectangle(2, 1), 0xff, 0xff, 0xff, 0x21],
    [...update, ...rectangle(2, 1), 0, 0, 0, 0],
    [0, 0, 255, 0, 255, 0, 0, 0],
  ].flat(),
)

test('a frame is read again after the screen has changed its size', async () => {
  expect(await readFrame(streamOf(session))).toEqual({ width: 2, height: 1, rgb: Buffer.from([255, 0, 0, 0, 0, 255]) })
})

test('a garbled session gives a whole frame or a console error', async () => {
  const changes = fc.array(fc.tuple(fc.nat(session.length - 1), fc.nat(255)), { minLength: 1, maxLength: 4 })
  await fc.assert(
    fc.property(changes, async (bytes) => {
      const garbled = Buffer.from(session)
      for (const [at, value] of bytes) garbled[at] = value
      const isUsable = await readFrame(streamOf(garbled)).then(
        ({ width, height, rgb }) => rgb.length > 0 && rgb.length === width * height * 3,
        (error: unknown) => error instanceof ConsoleFailed,
      )
      expect(isUsable).toBe(true)
    }),
    seeded,
  )
})
