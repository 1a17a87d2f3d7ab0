import { locales } from '@steward/messages'
import { z } from 'zod'
import { findingAreas } from '../findings.ts'
import { isTargetKind, targetFields } from '../notifications.ts'
import { cluster, clusterId, clientGeneratedId, emptyResponse, type Routes } from './fields.ts'

const targetParams = z.object({ target: clientGeneratedId })
const timeOfDay = z.string().regex(/^([01]\d|2[0-3]):[0-5]\d$/)

const timeZone = z
  .string()
  .max(60)
  .refine((zone) => {
    try {
      return new Intl.DateTimeFormat('en', { timeZone: zone }).resolvedOptions().timeZone !== ''
    } catch {
      return false
    }
  })

const labels = z.record(z.string().max(20), z.string().max(2000))

const typedTarget = z.object({
  name: z.string().trim().min(1).max(60),
  kind: z.enum(Object.keys(targetFields).filter(isTargetKind)),
  settings: labels,
  /** Only the secrets that were entered; the others are kept. */
  secrets: labels,
  isPrivate: z.boolean(),
  locale: z.enum(locales),
  severity: z.enum(['critical', 'warning', 'notice']),
  route: z.object({
    clusters: z.array(clusterId).max(50),
    areas: z.array(z.enum(findingAreas)),
    tags: z.array(z.string().trim().min(1).max(60)).max(50),
  }),
  quiet: z.object({ from: timeOfDay, to: timeOfDay, timeZone }).nullable(),
  repeatHours: z.number().int().min(1).max(168).nullable(),
  monthly: z.boolean().optional(),
  enabled: z.boolean(),
})

/** Notifications and their targets. */
export const notifications = {
  listTargets: {
    summary: 'List notification targets',
    access: 'admin',
    response: (r) => z.array(r.NotificationTarget),
  },
  saveTarget: {
    summary: 'Create or change a notification target',
    access: 'admin',
    params: targetParams,
    body: typedTarget,
    response: (r) => r.NotificationTarget,
  },
  removeTarget: {
    summary: 'Remove a notification target',
    access: 'admin',
    params: targetParams,
    response: emptyResponse,
  },
  testTarget: {
    summary: 'Send a test notification',
    access: 'admin',
    params: targetParams,
    body: typedTarget,
    response: (r) => r.TestNotificationReply,
  },
  listProblemFates: {
    summary: 'List which problems were sent to each target, and why others were not',
    access: 'admin',
    response: (r) => z.array(r.ProblemGroup),
  },
  tellNow: {
    summary: 'Send the problems that a new cluster already had, without further delay',
    access: 'admin',
    params: cluster,
    response: emptyResponse,
  },
  readOwnAddress: {
    summary: 'Read the address at which other devices reach Steward',
    access: 'session',
    response: (r) => r.ServerAddress,
  },
  readPushKey: {
    summary: 'Read the public key for push messages',
    access: 'admin',
    response: (r) => r.PushKey,
  },
  listPveSources: {
    summary: 'List the notifications received from PVE',
    access: 'admin',
    response: (r) => z.array(r.PveSource),
  },
  listNotifications: {
    summary: 'List recently sent notifications',
    access: 'admin',
    response: (r) => z.array(r.Notification),
  },
} as const satisfies Routes
