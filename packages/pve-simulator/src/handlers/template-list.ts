import type { ApiCall, Handlers } from '../protocol/context.ts'
import { badParamsError, serverError } from '../protocol/errors.ts'
import { pathOf } from '../world/storage.ts'

const mib = 1024 ** 2

/** A sample of PVE's list of container templates, in the same format (pve-manager: PVE/APLInfo.pm). */
const listed = [
  { os: 'debian-13', version: '13.1-2', section: 'system', headline: 'Debian 13 Trixie (standard)', bytes: 124 * mib },
  {
    os: 'ubuntu-24.04',
    version: '24.04-2',
    section: 'system',
    headline: 'Ubuntu 24.04 Noble (standard)',
    bytes: 135 * mib,
  },
  {
    os: 'alpine-3.22',
    version: '20250617',
    section: 'system',
    headline: 'LXC default image for alpine 3.22',
    bytes: 3 * mib,
  },
  {
    os: 'debian-12-turnkey-nextcloud',
    version: '18.2-1',
    section: 'turnkeylinux',
    headline: 'TurnKey Nextcloud',
    bytes: 480 * mib,
  },
].map(({ os, bytes, ...rest }) => {
  const name = rest.section === 'system' && !os.startsWith('alpine') ? `${os}-standard` : os
  const template = `${name}_${rest.version}_amd64.tar.${os.startsWith('alpine') ? 'xz' : 'zst'}`
  return { template, bytes, row: { ...rest, os, template, package: name, type: 'lxc', architecture: 'amd64' } }
})

function fetchListed(call: ApiCall): string {
  const storage = call.world.storage(call.needed('storage'))
  const name = call.needed('template')
  const found = listed.find(({ template }) => template === name)
  call.need(`/storage/${storage.id}`, 'Datastore.AllocateTemplate')
  if (!found) throw badParamsError({ template: 'no such template' })
  if (!storage.content.split(',').includes('vztmpl'))
    throw serverError(`storage '${storage.id}' does not support templates`)
  return call.world.tasks.start(
    { node: call.node.name, type: 'download', id: name, authid: call.authid },
    async (worker) => {
      worker.log(
        `downloading http://download.proxmox.com/images/system/${name} to ${pathOf(storage)}/template/cache/${name}`,
      )
      if (storage.volumes.some((volume) => volume.name === `vztmpl/${name}`))
        return worker.log('calculating checksum of existing file...OK, got correct file already, no need to download')
      await worker.sleep(2)
      worker.log('calculating checksum...OK, checksum verified')
      storage.volumes.push({
        name: `vztmpl/${name}`,
        content: 'vztmpl',
        format: name.split('.').at(-1) ?? 'zst',
        size: found.bytes,
        ctime: call.world.seconds(),
        ...(storage.shared ? {} : { node: call.node.name }),
      })
    },
  )
}

export const templateListHandlers: Handlers = {
  'GET /nodes/{node}/aplinfo': () => listed.map(({ row }) => row),
  'POST /nodes/{node}/aplinfo': fetchListed,
}
