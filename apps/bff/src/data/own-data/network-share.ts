import { readFile, realpath } from 'node:fs/promises'

/** `location` includes the directory on the share. `hosts` are its server's name and address. */
export type NetworkShare = { location: string; hosts: string[] }

/** From the text of /proc/self/mounts, in which a container also sees the share behind a bind mount. */
export function findShare(mounts: string, directory: string): NetworkShare | null {
  const [source = '', path = '', type = '', options = ''] =
    mounts
      .split('\n')
      .map((line) => line.split(' ').map((field) => field.replaceAll(String.raw`\040`, ' ')))
      .filter(([, target]) => target && `${directory}/`.startsWith(target.replace(/\/?$/, '/')))
      .toSorted(([, a = ''], [, b = '']) => a.length - b.length)
      .at(-1) ?? []
  if (!/^(?:nfs4?|cifs|smb3|ceph|fuse\.(?:sshfs|rclone|glusterfs))$/.test(type)) return null
  const hosts = [/^(?:\/\/)?(?:[^@/]*@)?([^:/[]+)/.exec(source)?.[1], /(?:^|,)addr=([^,]+)/.exec(options)?.[1]]
  return { location: source + directory.slice(path.length), hosts: hosts.filter((host) => host !== undefined) }
}

/** null also on a system without /proc. */
export const readShare = (directory: string): Promise<NetworkShare | null> =>
  Promise.all([readFile('/proc/self/mounts', 'utf8'), realpath(directory)]).then(
    ([mounts, path]) => findShare(mounts, path),
    () => null,
  )
