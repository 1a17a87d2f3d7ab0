import type { ResourceRows } from '@steward/contracts'
import { PveError, readPath } from '@steward/pve-client'
import { absentList, describeList, findResource, type ListContext, type ListPage } from '@steward/runbooks'
import { AppError } from '../../runtime/app-error.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import { hasPrivilege, type Actor } from '../../users/access/actor.ts'
import PQueue from 'p-queue'
import { polledFailoverFacts } from '../runs/reader/failover.ts'

/** Reads with the user's own credentials. */
export function listContextOf(actor: Actor, clock: Clock, scope?: string): ListContext {
  const api = actor.cluster.api(actor.auth)
  const { view, poller } = actor.clusterView
  const replies = new Map<string, Promise<unknown>>()
  // A list may ask PVE about each entry, and a node has only three workers.
  const calls = new PQueue({ concurrency: 3 })
  const get: ListContext['get'] = (path, ...[args]) => {
    const key = JSON.stringify([path, args])
    if (!replies.has(key))
      replies.set(
        key,
        calls.add(() => readPath(api, path, args)),
      )
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the key contains the path, which decides the type
    return replies.get(key) as Promise<never>
  }
  return {
    get,
    user: actor.user,
    may: (path, privilege) => hasPrivilege(actor, { path, privilege }),
    now: () => unixSeconds(clock),
    scope,
    guests: view.rows('guests'),
    nodes: view.rows('nodes'),
    failover: () => polledFailoverFacts({ view, poller }),
    storages: view.rows('storages'),
  }
}

/** An editable list in words. */
export async function listEntries(kind: string, context: ListContext, page: ListPage): Promise<ResourceRows> {
  const resource = findResource(kind)
  const list =
    resource &&
    (await describeList(resource, context, page).catch((error: unknown) => {
      if (resource.list && error instanceof PveError && error.kind === 'not-in-this-version')
        return absentList(resource.list)
      throw error
    }))
  if (!list) throw new AppError('not-found', `There is no list of the kind "${kind}".`)
  return list
}
