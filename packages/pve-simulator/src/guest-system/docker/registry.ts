import type { PublishedImageDescription } from '../../world/description-docker.ts'
import type { World } from '../../world/world.ts'
import { makeImage, type Image, type Service } from './state.ts'

export type RegistryFault = NonNullable<PublishedImageDescription['answer']>

/** What Docker prints for each fault (moby: distribution/errors.go; distribution: registry/api/errcode). */
export const registryErrors: Readonly<Record<RegistryFault, string>> = {
  refused: 'Error response from daemon: unauthorized: authentication required',
  limited: 'Error response from daemon: toomanyrequests: You have reached your pull rate limit.',
  'not-found': 'Error response from daemon: manifest unknown',
  'no-answer': 'Error response from daemon: net/http: request canceled while waiting for connection',
}

/** The image that the registry has for a service's reference now. */
export function askRegistry(world: World, { image, runs }: Service): Image | RegistryFault {
  const published = world.registry.get(image)
  return published ? (published.answer ?? makeImage(image, published)) : runs
}
