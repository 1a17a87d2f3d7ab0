import type { ResourceRows } from '@steward/contracts'
import { PveError, readPath, type PveApi } from '@steward/pve-client'
import { absentList, describeList, findResource, type ListContext } from '@steward/runbooks'
import type { ClusterView } from '../../pve/clusters/views.ts'
import { AppError } from '../../runtime/app-error.ts'
import PQueue from 'p-queue'
import { polledFailoverFacts } from '../runs/reader/failover.ts'

/** An editable list in words, read with the user's own credentials. */
export async function listEntries(
  kind: string,
  api: PveApi,
  { view, poller }: ClusterView,
  scope?: string,
): Promise<ResourceRows> {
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
  const resource = findResource(kind)
  const context = {
    get,
    scope,
    guests: view.rows('guests'),
    nodes: view.rows('nodes'),
    failover: () => polledFailoverFacts({ view, poller }),
    storages: view.rows('storages'),
  }
  const list =
    resource &&
    (await describeList(resource, context).catch((error: unknown) => {
      if (resource.list && error instanceof PveError && error.kind === 'not-in-this-version')
        return absentList(resource.list)
      throw error
    }))
  if (!list) throw new AppError('not-found', `There is no list of the kind "${kind}".`)
  return list
}
