import type { z } from 'zod'
import type { RouteName } from '../index.ts'
import { boards } from './boards.ts'
import { channel } from './channel.ts'
import { clusters } from './clusters.ts'
import { firewall } from './firewall.ts'
import { connections } from './connections.ts'
import { diagnosis } from './diagnosis.ts'
import type { Routes } from './fields.ts'
import { forms } from './forms.ts'
import { applications } from './applications.ts'
import { guestUpdates } from './guest-updates.ts'
import { images } from './images.ts'
import { notifications } from './notifications.ts'
import { runs } from './runs.ts'
import { savedSettings } from './saved-settings.ts'
import { schedules } from './schedules.ts'
import { ups } from './ups.ts'
import { server } from './server.ts'
import { session } from './session.ts'
import { storage } from './storage.ts'

/** The routes by area, in the order of the API reference. */
export const routeAreas = {
  clusters,
  firewall,
  diagnosis,
  runs,
  schedules,
  ups,
  guestUpdates,
  applications,
  images,
  storage,
  savedSettings,
  forms,
  channel,
  notifications,
  boards,
  session,
  connections,
  server,
}
export type RouteArea = keyof typeof routeAreas

/** The request and response of each route. The keys are those of `routes`; a missing one does not compile. */
export const contract = {
  ...session,
  ...connections,
  ...clusters,
  ...firewall,
  ...diagnosis,
  ...runs,
  ...schedules,
  ...ups,
  ...guestUpdates,
  ...applications,
  ...images,
  ...storage,
  ...savedSettings,
  ...forms,
  ...channel,
  ...boards,
  ...notifications,
  ...server,
} as const satisfies Record<RouteName, Routes[RouteName]>

export type Contract = typeof contract
type Part = 'params' | 'query' | 'body'
type PartsOf<E, Side extends 'in' | 'out'> = {
  [K in Part as K extends keyof E ? K : never]: E[K & keyof E] extends infer S extends z.ZodType
    ? Side extends 'in'
      ? z.output<S>
      : z.input<S>
    : never
}
/** The parsed arguments that the handler of route N receives. */
export type HandlerArgs<N extends RouteName> = PartsOf<Contract[N], 'in'>
type WithOptionalQuery<Parts> = Parts extends { query: infer Query extends Record<string, unknown> }
  ? Record<never, never> extends Query
    ? Omit<Parts, 'query'> & { query?: Query }
    : Parts
  : Parts
/** The arguments that a client passes to route N. A query without required fields may be left out. */
export type CallArgs<N extends RouteName> = WithOptionalQuery<PartsOf<Contract[N], 'out'>>
/** The response of route N. */
export type Reply<N extends RouteName> =
  ReturnType<Contract[N]['response']> extends infer R extends z.ZodType ? z.output<R> : never
