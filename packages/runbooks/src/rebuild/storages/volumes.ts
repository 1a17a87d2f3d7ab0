import { isPveTrue, type StoredSettings, allowedContentOf } from '@steward/pve-format'
import { splitCommaList } from '../../access/model/config.ts'
import type { PveReader, StorageConfigNow } from '../../pve-reader.ts'
import { nullIfRefused, type Context } from '../context.ts'

export const listVolumes = async (pve: PveReader, node: string, storage: string): Promise<string[] | null> =>
  (await pve.get('/nodes/{node}/storage/{storage}/content', { node, storage }).catch(nullIfRefused))?.map(
    ({ volid }) => volid,
  ) ?? null

const contentOf = ({ content }: StoredSettings): string[] => allowedContentOf(splitCommaList(content))

export const locationOf = ({ type, path, pool, vgname, thinpool }: StoredSettings): string =>
  [type, path, pool, vgname, thinpool].join()

/**
 * The disks on a storage of a node that has yet to join; null if nobody can list them. Another member sees a shared
 * storage, and the new installation one that it has under the same ID.
 */
export async function previewVolumes(
  { node, pve, installation }: Context,
  { id, settings }: StorageConfigNow,
  installed: StorageConfigNow | undefined,
): Promise<string[] | null> {
  if (!contentOf(settings).some((type) => type === 'images' || type === 'rootdir')) return null
  if (isPveTrue(settings['shared'])) {
    const peer = (await pve.cluster.membership())?.members.find(({ online }) => online)
    return peer ? listVolumes(pve, peer.name, id) : null
  }
  // Without their guests, PVE takes all volumes for those of VMs, and lists them only with that content type.
  const listsDisks = installed && contentOf(installed.settings).includes('images')
  return listsDisks && locationOf(installed.settings) === locationOf(settings)
    ? listVolumes(installation, node, id)
    : null
}
