import { Readable } from 'node:stream'
import { gzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { explainCommand } from './explain.ts'
import { readInput } from './read-input.ts'
import { formatJson, formatText } from './report.ts'

const line = "TASK ERROR: storage 'nas' is not online"
const read = (bytes: Uint8Array) => readInput(Readable.from([bytes]), 'The input')

test('reads UTF-8, and UTF-16 with a byte order mark; without the mark, its Latin letters', async () => {
  const text = `\uFEFF${line}\r\n存储`
  const utf16 = Buffer.from(text, 'utf16le')
  for (const bytes of [Buffer.from(text.slice(1)), Buffer.from(text), utf16, Buffer.from(utf16).swap16()])
    expect(await read(bytes)).toEqual([line, '存储'])
  expect(await read(Buffer.from(line, 'utf16le'))).toEqual([line])
})

test('reads a syslog in which a crash has left zeros', async () => {
  expect(await read(Buffer.from(`${line}\n${'\0'.repeat(900)}${line}`))).toEqual([line, line])
})

test('says what is wrong with the input', async () => {
  await expect(read(gzipSync(line))).rejects.toThrow('is not text')
  await expect(read(Buffer.alloc(33 * 1024 ** 2))).rejects.toThrow('more than 32 MiB')
  await expect(explainCommand(`${import.meta.dirname}/none.log`, {})).rejects.toThrow('does not exist')
  await expect(explainCommand(import.meta.dirname, {})).rejects.toThrow('is a directory')
  await expect(explainCommand('a.log', { lang: 'fr' })).rejects.toThrow('--lang takes')
})

test('JSON has all that the text says of each cause, or an empty list', () => {
  expect(JSON.parse(formatJson([`> ${line}`], 'zh-CN'))).toEqual({
    causes: [
      {
        id: 'storage-offline',
        title: '存储已离线',
        evidence: `> ${line}`,
        remedy: expect.stringContaining('服务器'),
        detail: expect.stringContaining('nas'),
        commands: expect.any(Array),
        isConclusive: true,
      },
    ],
  })
  expect(JSON.parse(formatJson(['Job for pveproxy.service failed'], 'en'))).toMatchObject({
    causes: [{ isConclusive: false, commands: [expect.stringContaining('pveproxy')] }],
  })
  expect(formatJson(['TASK OK'], 'en')).toBe('{"causes":[]}')
})

test('the text tells a cause from a next check and from an unknown failure', () => {
  expect(formatText([line], 'en')).toMatch(/^Cause: the storage is offline\n.*nas.*\n.*Log: .*\n.*What to do: /)
  expect(formatText(["startup for container '210' failed"], 'en')).toMatch(/^Cause not certain.*Next check/s)
  expect(formatText(['TASK ERROR: odd'], 'en')).toMatch(/^No known cause.*TASK ERROR: odd$/s)
})

test.each([formatText, formatJson])('a log cannot control the terminal (%#)', (format) => {
  for (const text of [line, 'error'])
    expect(format([`${text} \u001B]0;title\u0007\u009B2J\u202E`], 'en').replaceAll('\n', '')).not.toMatch(
      /[\p{Cc}\p{Cf}]/u,
    )
})
