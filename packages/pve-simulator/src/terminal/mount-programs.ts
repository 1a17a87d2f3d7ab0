import { importedPools } from '../disks/model.ts'
import { isMountPoint } from '../disks/storages.ts'
import { gigabytes, hasFlag, operandsOf, type Programs, table, toLines } from './program.ts'

/** Commands ask these whether a file system is already there. */
export const mountPrograms: Programs = {
  mountpoint(args, { node }) {
    const [path = ''] = operandsOf(args)
    const isMounted = path === '/' || isMountPoint(node, path)
    const output = hasFlag(args, 'q') ? '' : `${path} is ${isMounted ? '' : 'not '}a mountpoint\n`
    return { status: isMounted ? 0 : 32, output }
  },
  'findmnt --fstab': ([wanted], { node }) => {
    const rows = toLines(node.hardware.fstab).flatMap((line) => {
      const [source = '', field, type, options] = line.trim().split(/\s+/)
      const path = field?.replaceAll(String.raw`\040`, ' ')
      return path && !source.startsWith('#') && path === (wanted ?? path) ? [[path, source, type, options]] : []
    })
    return rows.length > 0 ? table([['TARGET', 'SOURCE', 'FSTYPE', 'OPTIONS'], ...rows]) : { status: 1, output: '' }
  },
  'zpool list': (args, { node }) => {
    const [wanted] = operandsOf(args)
    const pools = importedPools(node.hardware).filter(({ name }) => name === (wanted ?? name))
    if (pools.length === 0 && wanted !== undefined) throw new Error(`cannot open '${wanted}': no such pool`)
    const rows = pools.map(({ name, size, alloc, health }) => [
      name,
      ...[size, alloc, size - alloc].map(gigabytes),
      health,
    ])
    return rows.length > 0 ? table([['NAME', 'SIZE', 'ALLOC', 'FREE', 'HEALTH'], ...rows]) : 'no pools available\n'
  },
}
