import { readStoryRecordings, recordedStoryNames } from '@steward/pve-recordings'
import { describe, expect, it } from 'vitest'
import type * as z from 'zod'
import { describeMismatch, generatedSchemaOf, pveCalls } from '@steward/pve-format/api'
import { PveError } from './errors.ts'
import { parseReplyEnvelope } from './reply.ts'
import type { TransportRequest } from './transport-request.ts'

const templates = Object.entries(pveCalls).map(([name, { method, path, reply }]) => ({
  name,
  method: method as string,
  reply: reply as z.ZodType,
  pattern: new RegExp(`^${path.replaceAll(/\{[a-z]+\}/g, '[^/]+')}$`),
}))

const request: TransportRequest = {
  call: 'x',
  path: '/x',
  method: 'GET',
  target: '/x',
  headers: {},
  body: null,
  reading: true,
  node: null,
  slow: false,
}

describe('recordings of a real PVE', () => {
  const recordings = recordedStoryNames.flatMap(readStoryRecordings)

  it('every successful reply of a call in the table matches its schema', () => {
    const used = new Set<string>()
    const wrong: string[] = []
    for (const { name, method, path, status, body } of recordings) {
      const call = templates.find(
        (template) => template.method === method && template.pattern.test(path.replace(/\?.*$/, '')),
      )
      // Downloads are plain text, and the client never requests them.
      if (!call || status !== 200 || body === undefined) continue
      used.add(call.name)
      const parsed = call.reply.safeParse(body.data)
      if (!parsed.success) wrong.push(`${call.name} (${name}): ${describeMismatch(parsed.error, body.data)}`)
    }
    expect(wrong).toEqual([])
    expect(used.size).toBeGreaterThan(55)
  })

  it.each(['/cluster/ha/resources', '/access/users', '/cluster/replication', '/version'] as const)(
    'the schema that is generated for %s accepts real replies, and refuses others',
    (path) => {
      const replies = recordings.filter((call) => call.method === 'GET' && call.path === path && call.status === 200)
      expect(replies).not.toEqual([])
      for (const { body } of replies)
        expect(Object.keys(generatedSchemaOf(path).parse(body?.data) as object)).toHaveLength(
          Object.keys(body?.data as object).length,
        )
      expect(generatedSchemaOf(path).safeParse([{ other: 1 }]).success).toBe(false)
    },
  )

  it('every error becomes a PveError with PVE’s message', () => {
    let failures = 0
    for (const { name, status, reason, body } of recordings) {
      if (status === undefined || status === 200) continue
      failures += 1
      const text = body === undefined ? '' : JSON.stringify(body)
      const reply = { status, reason, contentType: '', body: text, via: 'pve1', ms: 1, at: 0 }
      let thrown: unknown
      try {
        parseReplyEnvelope(reply, { request, secrets: [] })
      } catch (error) {
        thrown = error
      }
      expect(thrown, name).toBeInstanceOf(PveError)
      if (!(thrown instanceof PveError)) continue
      expect(thrown.reason, name).not.toBe('')
      expect(thrown.reason.split('\n')[0], name).toContain(reason.trim().slice(0, 200))
      expect(thrown.kind, name).toBe(expectedKind(status, reason))
    }
    expect(failures).toBeGreaterThan(100)
  })
})

function expectedKind(status: number, reason: string): string {
  if (status === 500) {
    if (reason.includes('no quorum') || /\/etc\/pve\/.*Permission denied/.test(reason)) return 'no-quorum'
    return reason.includes('migrated to rules') ? 'not-in-this-version' : 'failed'
  }
  if (status >= 595) return 'node-unreachable'
  const kinds: Record<number, string> = {
    400: 'bad-request',
    401: 'unauthorized',
    403: 'forbidden',
    404: 'failed',
    424: 'failed',
    501: 'not-in-this-version',
  }
  return kinds[status] ?? 'unknown'
}
