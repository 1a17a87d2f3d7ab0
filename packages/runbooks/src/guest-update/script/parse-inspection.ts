import type { GuestInspection } from '@steward/pve-format'
import * as z from 'zod'
import { readComposeFailures } from './applications/parse-failures.ts'
import { lastWords, oneOf, readFrame, shortName, type Frame } from './frame.ts'
import { maskLogLine } from './mask-log.ts'
import { attachmentsIn } from './parse-attachments.ts'
import {
  parseGateways,
  parseInterfaces,
  parseListeners,
  parseNameservers,
  probeResult,
} from './parse-inspection-network.ts'

const maxEntries = 50
const maxLogLines = 8

/** Masks before it cuts, because half a secret may no longer look like one. */
const logLine = (text: string): string =>
  maskLogLine(lastWords([text.replaceAll('\n', ' ')], 1000))
    .slice(0, 300)
    .toWellFormed()

/** The report of the verb `inspect`; null if it is unreadable. `internetTarget` is what the script was asked to try. */
export function parseGuestInspection(output: string, internetTarget?: string): GuestInspection | null {
  const frame = readFrame(output, 'inspect')
  if (!frame) return null
  const result = oneOf(['connected', 'name-not-found', 'unreachable'], probeResult(frame, 'internet'))
  return {
    interfaces: parseInterfaces(frame),
    gateways: parseGateways(frame),
    nameservers: parseNameservers(frame),
    listeners: parseListeners(frame),
    failedServices: parseFailedServices(frame),
    fileSystems: parseFileSystems(frame),
    memory: parseMemory(frame),
    cloudInit: parseCloudInit(frame),
    attachments: attachmentsIn(frame),
    internet: internetTarget && result ? { target: internetTarget, result } : null,
  }
}

type Failure = { name: string; exitStatus: number | null; signal: number | null; isOomKill?: boolean }

function parseUnit(text: string): Failure[] {
  const name = /^Id=(\S+)$/m.exec(text)?.[1]
  // With Restart=always, a service also waits for its restart after a normal end.
  if (!name || /^Result=success$/m.test(text)) return []
  const status = Number(/^ExecMainStatus=(\d{1,3})$/m.exec(text)?.[1]) || null
  // CLD_KILLED and CLD_DUMPED of waitid(2)
  const isSignal = /^ExecMainCode=[23]$/m.test(text)
  const isOomKill = /^Result=oom-kill$/m.test(text)
  return [{ name, exitStatus: isSignal ? null : status, signal: isSignal ? status : null, isOomKill }]
}

function parseOpenRcService(line: string): Failure[] {
  const name = /^ ?(\S+) \[ ?(?:crashed|failed)/.exec(line)?.[1]
  return name ? [{ name, exitStatus: null, signal: null }] : []
}

function parseRestartingContainer(line: string): Failure[] {
  const [, name, code] = /^(\S+) Restarting \(([1-9]\d{0,2})\)/.exec(line) ?? []
  const status = Number(code)
  // Docker reports a signal as shells do.
  const isSignal = status > 128 && status < 160
  return name ? [{ name, exitStatus: isSignal ? null : status, signal: isSignal ? status - 128 : null }] : []
}

function parseFailedServices(frame: Frame): GuestInspection['failedServices'] {
  const services =
    frame.section('failed-units')?.join('\n').split('\n\n').flatMap(parseUnit) ??
    frame.section('openrc')?.flatMap(parseOpenRcService)
  const compose = readComposeFailures(frame)
  if (!services) return compose.failures.length > 0 ? compose.failures.slice(0, maxEntries) : null
  const restarting = frame.section('restarting')?.flatMap(parseRestartingContainer) ?? []
  const errors = frame.section('errors')?.slice(0, maxEntries * maxLogLines) ?? []
  const others = [...services, ...restarting.filter(({ name }) => !compose.names.has(name))]
    .slice(0, maxEntries)
    .map(({ name, exitStatus, signal, isOomKill }) => ({
      name: shortName(name.replace(/\.service$/, '')),
      exitStatus,
      signal,
      log: errors
        .filter((line) => line.startsWith(`${name} `))
        // The service's own log cannot tell that the kernel has killed it.
        .concat(isOomKill ? `${name} Result=oom-kill` : [])
        .slice(-maxLogLines)
        .flatMap((line) => logLine(line.slice(name.length)) || []),
    }))
  return [...compose.failures.slice(0, maxEntries), ...others]
}

function parseFileSystems(frame: Frame): GuestInspection['fileSystems'] {
  const found = (frame.section('file-systems') ?? []).slice(0, maxEntries).flatMap((line) => {
    const [, size, blocks, free, inodes, freeInodes, mount] =
      /^(\d{1,8}) (\d{1,15}) (\d{1,15}) (\d{1,15}) (\d{1,15}) (\/.*)$/.exec(line) ?? []
    const [totalBytes, freeBytes] = [Number(size) * Number(blocks), Number(size) * Number(free)]
    if (!mount || totalBytes === 0 || freeBytes > totalBytes) return []
    // btrfs and FAT have no fixed number of inodes, and report none.
    return { mount: shortName(mount), totalBytes, freeBytes, freeInodes: inodes === '0' ? null : Number(freeInodes) }
  })
  return found.length > 0 ? found : null
}

function parseMemory(frame: Frame): GuestInspection['memory'] {
  const text = frame.section('memory')?.join('\n') ?? ''
  const totalBytes = Number(/^MemTotal: +(\d{1,12}) kB$/m.exec(text)?.[1]) * 1024
  const availableBytes = Number(/^MemAvailable: +(\d{1,12}) kB$/m.exec(text)?.[1]) * 1024
  return totalBytes > 0 && availableBytes <= totalBytes ? { totalBytes, availableBytes } : null
}

const CloudInitResult = z.object({ v1: z.object({ errors: z.array(z.string()) }) })

function parseCloudInit(frame: Frame): GuestInspection['cloudInit'] {
  const state = oneOf(['absent', 'disabled', 'running'], frame.fact('cloud-init'))
  if (state) return { state, errors: [] }
  const text = frame.section('cloud-init-result')?.join('\n') ?? ''
  try {
    const { errors } = CloudInitResult.parse(JSON.parse(text)).v1
    return { state: errors.length > 0 ? 'failed' : 'done', errors: errors.slice(0, maxLogLines).map(logLine) }
  } catch {
    // A long error is cut off with its line, which breaks the JSON.
    const first = /"errors": \[\s{0,20}"(.+)/.exec(text)?.[1]
    return first ? { state: 'failed', errors: [logLine(first)] } : null
  }
}
