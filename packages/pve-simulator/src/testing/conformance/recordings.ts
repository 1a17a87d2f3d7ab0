import type { Recording } from '@steward/pve-recordings'
import { findRoute } from '../../protocol/route.ts'

export const dataOf = (recording: Recording): unknown => recording.body?.data

export const isInCallTable = (recording: Recording): boolean =>
  findRoute(recording.method, recording.path.split('?')[0] ?? '') !== undefined

const upidPattern = /UPID:[^:\s"]+:[0-9A-F]{8}:[0-9A-F]{8}:[0-9A-F]{8}:[^:\s"]+:[^:\s"]*:[^:\s"]+:/g

export const upidsIn = (text: string): string[] => [...text.matchAll(upidPattern)].map(([upid]) => upid)

/** The task that this request started. */
export function taskStartedBy(recording: Recording): string | undefined {
  const data = dataOf(recording)
  return typeof data === 'string' && data.startsWith('UPID:') ? data : undefined
}

/** The task that this request is about. */
export const taskQueriedBy = (recording: Recording): string | undefined =>
  recording.path.includes('/tasks/UPID') ? upidsIn(decodeURIComponent(recording.path))[0] : undefined
