import { randomUUID } from 'node:crypto'
import { setTimeout as wait } from 'node:timers/promises'
import type { RunPlan, RunReply } from '@steward/contracts'
import type { PveApi, RawCall } from '@steward/pve-client'
import type { RunningSteward } from './steward-process.ts'

export type RunRequest = { runbook: string; input: object }

/** Plans and starts runs as an open page does, and learns of their end from the live stream. */
export async function connectRunClient(steward: RunningSteward) {
  const base = `${steward.url}/api/clusters/cluster`
  const headers = { cookie: await steward.cookie(), 'x-steward': '1' }
  const closed = new AbortController()
  let changed = Promise.withResolvers<void>()
  const stream = await fetch(`${base}/live`, { headers, signal: closed.signal })
  const listen = async () => {
    for await (const text of stream.body?.pipeThrough(new TextDecoderStream()) ?? [])
      if (text.includes('"runs"')) changed.resolve()
  }
  listen().catch(() => undefined)

  async function request<T>(path: string, body?: unknown): Promise<T> {
    const response = await fetch(`${base}/runs${path}`, {
      method: body === undefined ? 'GET' : 'POST',
      headers: { ...headers, ...(body !== undefined && { 'content-type': 'application/json' }) },
      ...(body !== undefined && { body: JSON.stringify(body) }),
    })
    const text = await response.text()
    if (!response.ok) throw new Error(`${path}: ${response.status} ${text}`)
    return JSON.parse(text)
  }

  const plan = (wanted: RunRequest) => request<RunPlan>('/plan', wanted)

  async function confirm({ runbook, input, hash, confirm: typed }: RunPlan): Promise<void> {
    const body = { runbook, input, hash, key: randomUUID(), ...(typed !== null && { confirm: typed }) }
    const { id } = await request<{ id: number }>('', body)
    for (;;) {
      changed = Promise.withResolvers()
      const run = await request<RunReply>(`/${id}`)
      if (run.state === 'succeeded') return
      if (run.endedAt !== null || run.state === 'needs-attention') throw new Error(`${runbook}: ${run.state}`)
      await changed.promise
    }
  }

  return {
    plan,
    confirm,
    /** The time from the confirmation to the run's success. */
    async time(wanted: RunRequest): Promise<number> {
      const shown = await plan(wanted)
      return elapsedMs(() => confirm(shown))
    },
    close: () => closed.abort(),
  }
}

export async function elapsedMs(work: () => Promise<unknown>): Promise<number> {
  const begin = performance.now()
  await work()
  return performance.now() - begin
}

/** Sends a call straight to PVE, and waits for its task if it has one. */
export async function sendBare(api: PveApi, call: RawCall, pollMs: number): Promise<void> {
  const { data: upid } = await api.callRaw(call)
  if (typeof upid !== 'string') return
  const node = upid.split(':')[1] ?? ''
  while ((await api.call('taskStatus', { node, upid })).data.status !== 'stopped') await wait(pollMs)
}
