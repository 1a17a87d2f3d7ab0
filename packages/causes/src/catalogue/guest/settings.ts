import { isHostPath, withOption } from '@steward/pve-format'
import type { Context, Values } from '../../context.ts'
import type { CauseDefinition } from '../../define-cause.ts'
import {
  changeAndStart,
  chooseAgain,
  editHardware,
  editNetwork,
  page,
  prepareAndStart,
  restoreBackup,
  startWithout,
  withValues,
} from '../../repairs/index.ts'
import { disksOf, isBackOrUnused, keysUsing, withKeyOf } from '../../settings.ts'

const gpuMissing = [
  /Device (?<path>\/dev\/dri\/(?<family>card|renderD)\d+) does not exist/,
  /(?<path>\/dev\/dri\/(?<family>card|renderD)\d+) is not a device/,
]

/** With several GPUs, only the user knows which one is meant. */
function withOnlyGpu(context: Context): Values | null {
  const { path, family } = context.values
  const [only, ...others] = context.gpuDevices?.filter((device) => device.startsWith(`/dev/dri/${family}`)) ?? []
  if (only === undefined || only === path || others.length > 0) return null
  return { ...withKeyOf('path')(context), device: only.slice('/dev/dri/'.length) }
}

const useDevice = changeAndStart(
  'use-device-and-start',
  (config, { values }) => {
    const key = String(values['key'])
    const line = config[key]
    return line === undefined ? null : { [key]: line.replace(String(values['path']), `/dev/dri/${values['device']}`) }
  },
  { others: true },
)

const useOnlyBridge = withValues(
  ({ bridges = [], values }) => {
    const others = bridges.filter((bridge) => bridge !== values['bridge'])
    return { other: others.length === 1 ? others[0] : undefined }
  },
  changeAndStart('use-other-and-start', (config, context) =>
    Object.fromEntries(
      keysUsing(context, context.values['bridge']).map((key) => [
        key,
        withOption(config[key] ?? '', 'bridge', String(context.values['other'])),
      ]),
    ),
  ),
)

/** Without a debug log, LXC only says that a hook has failed. */
function withMissingBindMount(context: Context): Values | null {
  if (context.values['path'] !== undefined) return withKeyOf('path')(context)
  const mount = disksOf(context).find((disk) => isHostPath(disk) && context.exists?.[disk.volume] === false)
  return mount ? { key: mount.key, path: mount.volume } : null
}

/**
 * The hook ends with ENOENT. Once the share is back, nothing else shows why, so a start is the next thing to try. A
 * directory that is missing on a mounted share is another cause.
 */
function withShare(context: Context): Values | null {
  const mounts = disksOf(context).filter(isHostPath)
  const found = mounts.flatMap(({ key, volume: path }) => {
    const share = context.storages?.find(
      ({ type, storage, location }) =>
        /^(?:nfs|cifs|cephfs)$/.test(type) && `${path}/`.startsWith(`${location ?? `/mnt/pve/${storage}`}/`),
    )
    return share && path === (context.values['path'] ?? path)
      ? { key, path, storage: share.storage, isBack: share.state === 'available' }
      : []
  })
  const { isBack, ...values } = found.find((mount) => !mount.isBack) ?? found[0] ?? { isBack: null }
  // `exists` may be older than the share's return, which brings at least its own directory.
  const roots = (context.storages ?? []).map(({ storage, location }) => location ?? `/mnt/pve/${storage}`)
  const lacksOne = mounts.some(({ volume }) => context.exists?.[volume] === false && !roots.includes(volume))
  return isBack === null || (isBack && lacksOne) ? null : values
}

/** Settings of a guest that refer to something that its node does not have. */
export const guestSettings: readonly CauseDefinition[] = [
  {
    id: 'gpu-renamed',
    match: gpuMissing,
    overrides: ['container-device-missing', 'not-a-device'],
    refine: withOnlyGpu,
    isGone: isBackOrUnused('path'),
    en: [
      'the GPU has a new name',
      'The container asks for {{path}}. Since the node’s last boot, the GPU is {{device}}.',
      'Use the new name. The kernel numbers GPUs at each boot; a path in /dev/dri/by-path does not change.',
    ],
    zh: [
      'GPU 的名称已改变',
      '容器需要 {{path}}。节点上次启动后，该 GPU 的名称是 {{device}}。',
      '请改用新名称。内核每次启动都会为 GPU 编号；/dev/dri/by-path 中的路径不会改变。',
    ],
    repairs: [useDevice, editHardware],
    examples: [
      { log: 'TASK ERROR: Device /dev/dri/card1 does not exist', known: { gpuDevices: ['/dev/dri/card0'] } },
      { log: '/dev/dri/renderD128 is not a device', known: { gpuDevices: ['/dev/dri/renderD129'] } },
    ],
  },
  {
    id: 'container-device-missing',
    match: /Device (?<path>\/dev\/\S+) does not exist/,
    refine: withKeyOf('path'),
    isGone: isBackOrUnused('path'),
    en: [
      'a device is missing on the node',
      'The container asks for {{path}}, which is unplugged, has another number now, or has no driver.',
      'Plug the device in or load its driver, enter its new name, or remove it from the container.',
    ],
    zh: [
      '节点上缺少设备',
      '容器需要 {{path}}，但该设备已拔出、编号已改变或没有驱动。',
      '请插入设备或加载其驱动、填写新名称，或从容器中移除该设备。',
    ],
    commands: ['ls -l /dev/dri /dev/serial/by-id'],
    repairs: [chooseAgain, editHardware, startWithout],
    examples: ['TASK ERROR: Device /dev/ttyUSB0 does not exist'],
  },
  {
    id: 'bridge-missing',
    match: /bridge '(?<bridge>[^']+)' does not exist/,
    isGone: (context) =>
      context.bridges?.includes(String(context.values['bridge'])) === true || isBackOrUnused('bridge')(context),
    en: [
      'a network bridge is missing',
      'A network card is connected to {{bridge}}, which the node does not have.',
      'Connect the card to another bridge, or create the bridge on the node and apply the network settings.',
    ],
    zh: [
      '缺少网桥',
      '网卡连接到 {{bridge}}，但节点上没有该网桥。',
      '请将网卡连接到其他网桥，或在节点上创建该网桥并应用网络设置。',
    ],
    repairs: [useOnlyBridge, editHardware, editNetwork],
    examples: ["TASK ERROR: bridge 'vmbr1' does not exist"],
  },
  {
    id: 'iso-missing',
    match: /volume '(?<volume>[^':]+:iso\/[^']+)' does not exist/,
    overrides: ['disk-missing'],
    isGone: isBackOrUnused('volume'),
    en: [
      'the ISO image in the CD drive is missing',
      '{{volume}} was deleted or renamed, or is only on another node.',
      'Eject the image, or upload it again if the guest still needs it.',
    ],
    zh: [
      '光驱中的 ISO 镜像不存在',
      '{{volume}} 已被删除或重命名，或仅存在于其他节点上。',
      '请弹出镜像；如果客户机仍需要它，请重新上传。',
    ],
    repairs: [
      changeAndStart('eject-and-start', (_, context) =>
        Object.fromEntries(keysUsing(context, context.values['volume']).map((key) => [key, 'none,media=cdrom'])),
      ),
      editHardware,
    ],
    examples: ["TASK ERROR: volume 'local:iso/inst.iso' does not exist"],
  },
  {
    id: 'disk-missing',
    match: /volume '(?<volume>[^':]+:(?:\d+\/)?(?:vm|base|subvol)-[^']+)' does not exist/,
    refine: withKeyOf('volume'),
    isGone: isBackOrUnused('volume'),
    en: [
      'a disk is missing',
      '{{volume}} is not on the storage.',
      'Check that the storage is mounted, and that the disk is not on another node. If it was deleted, restore a backup or remove the disk from the guest.',
    ],
    zh: [
      '缺少磁盘',
      '存储上没有 {{volume}}。',
      '请检查存储是否已挂载，以及磁盘是否在其他节点上。如果磁盘已被删除，请从备份还原，或从客户机中移除该磁盘。',
    ],
    repairs: [restoreBackup, startWithout],
    examples: ["TASK ERROR: volume 'local:143/vm-143-disk-0.qcow2' does not exist"],
  },
  {
    id: 'share-not-ready',
    match: [/produced output: directory '(?<path>\/[^']+)' does not exist/, /Script exited with status 2$/],
    overrides: ['bind-mount-missing'],
    refine: withShare,
    isGone: ({ storages, values }) =>
      storages?.find(({ storage }) => storage === values['storage'])?.state === 'available',
    en: [
      'a share of the container was not available',
      '{{key}} is on storage {{storage}}, which the node had not mounted.',
      'Check that the NAS is on. The container can start as soon as the share is back.',
    ],
    zh: [
      '容器的共享当时不可用',
      '{{key}} 位于存储 {{storage}} 上，而节点当时未挂载该存储。',
      '请检查 NAS 是否已开机。共享恢复后即可启动容器。',
    ],
    repairs: [page('show-storage', 'storage/{{node}}/{{storage}}')],
    examples: [
      "pre-start produced output: directory '/mnt/pve/nas/films' does not exist",
      'run_buffer: 571 Script exited with status 2',
    ].map((log) => ({
      log,
      known: {
        guest: { kind: 'lxc', config: { mp0: '/mnt/pve/nas/films,mp=/films' } },
        storages: [{ storage: 'nas', type: 'cifs', state: 'unavailable', usedPercent: null, location: '/mnt/pve/nas' }],
      },
    })),
  },
  {
    id: 'bind-mount-missing',
    match: [/produced output: directory '(?<path>\/[^']+)' does not exist/, /Failed to run lxc\.hook\.pre-start/],
    refine: withMissingBindMount,
    isGone: isBackOrUnused('path'),
    en: [
      'the directory of a bind mount is missing',
      'The node has no directory {{path}}.',
      'If the directory is on a disk or share, mount that first. Otherwise create it, or remove the mount point.',
    ],
    zh: [
      '绑定挂载的目录不存在',
      '节点上没有目录 {{path}}。',
      '如果该目录位于磁盘或共享上，请先挂载。否则请创建该目录，或移除此挂载点。',
    ],
    repairs: [prepareAndStart('create-directory-and-start', 'create-directory', 'key'), chooseAgain, startWithout],
    examples: [
      "DEBUG    utils - run_buffer:560 - Script exec /usr/share/lxc/hooks/lxc-pve-prestart-hook 145 lxc pre-start produced output: directory '/srv/photos' does not exist",
      {
        log: 'lxc_init: 845 Failed to run lxc.hook.pre-start for container "145"',
        known: { guest: { kind: 'lxc', config: { mp0: '/srv/photos,mp=/photos' } }, exists: { '/srv/photos': false } },
      },
    ],
  },
]
