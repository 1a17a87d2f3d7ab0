import { editHardware, enableKvm, setCardModel } from '@steward/causes/repairs'
import { isDataDisk, isSettingEnabled, parseDisks, formatSpeed } from '@steward/pve-format'
import { addressedCardsOf, mainCardOf } from '@steward/verdicts/dependencies'
import { cpuTypeOf, genericCpuRepairs, isBaselineCpu } from '../cpu-type.ts'
import { isWindows } from '../facts.ts'
import { uplinkSpeedOf } from '../network/link.ts'
import {
  cause,
  failedOr,
  notChecked,
  notInUse,
  ok,
  repairsFor,
  settingLines,
  type Cause,
  type Outcome,
} from '../result.ts'
import { percentOf, text, localize } from '../text.ts'
import { storagesOf } from './disk.ts'
import { saturated, type Load, type SlowFacts } from './load.ts'

const trafficOf = ({ netin = 0, netout = 0 }: Load): number => Math.max(netin, netout)

export function checkLink(facts: SlowFacts): Outcome {
  const { guest, load, nodeLoad, topology } = facts
  const card = mainCardOf(addressedCardsOf(guest.config))
  const mbit = card && uplinkSpeedOf(facts, card)
  if (!card || !mbit) return notChecked(localize('link-speed-not-known'))
  const speed = formatSpeed(mbit)
  // Traffic between guests of one node does not use the link, and the node's figure adds up all its cards.
  const share = (trafficOf(nodeLoad) * 8) / (mbit * 1e6)
  const isAffected =
    trafficOf(load) > trafficOf(nodeLoad) / 10 || storagesOf(guest, topology).some(({ server }) => server)
  const isFull = isAffected && share >= saturated && share < 1.1
  const values = { speed, node: guest.node, bridge: card.bridge ?? '' }
  const causes =
    isFull || mbit <= 100
      ? [cause('link-slow', isFull ? 'likely' : 'hint', values, { evidence: [`Speed: ${speed}`] })]
      : []
  if (nodeLoad['netin'] === undefined) return failedOr(causes, notChecked(text(speed)))
  return failedOr(causes, ok(localize('share-of-speed', { percent: percentOf(share), speed })))
}

/** No measurement shows what these cost, so they come after all that does. */
export function checkSettings(facts: SlowFacts): Outcome {
  const { guest, nodeCpu } = facts
  const { vmid, config } = guest
  if (guest.kind === 'lxc') return notInUse(localize('container'))
  const causes: Cause[] = []
  const type = cpuTypeOf(facts)
  const ofCpu = { evidence: [`cpu: ${type}`], repairs: genericCpuRepairs(facts, true) }
  if (!isSettingEnabled(config, 'kvm')) {
    const isPossible = nodeCpu?.flags.some((flag) => flag === 'vmx' || flag === 'svm') !== false
    causes.push(
      cause(
        'kvm-disabled',
        'hint',
        {},
        { evidence: settingLines(guest, 'kvm'), repairs: isPossible ? enableKvm(vmid) : [] },
      ),
    )
  }
  if (type === 'host' && isWindows(facts)) causes.push(cause('windows-cpu-host', 'hint', {}, ofCpu))
  const card = addressedCardsOf(config).find(({ model }) => /^(e1000|rtl8139|ne2k|pcnet|i825)/.test(model ?? ''))
  if (card) {
    const more = { evidence: settingLines(guest, card.key), repairs: setCardModel(vmid, card.key, 'virtio') }
    causes.push(cause('card-emulated', 'hint', { card: card.key, model: card.model ?? '' }, more))
  }
  const emulatedBuses = ['ide', 'sata', ...((config['scsihw'] ?? 'lsi').startsWith('lsi') ? ['scsi'] : [])]
  const disk = parseDisks(config).find((item) => isDataDisk(item) && emulatedBuses.includes(item.bus))?.key
  if (disk)
    causes.push(
      cause(
        'disk-emulated',
        'hint',
        { disk },
        { evidence: settingLines(guest, disk, 'scsihw'), repairs: repairsFor(guest, [editHardware]) },
      ),
    )
  if (isBaselineCpu(type)) causes.push(cause('cpu-type-old', 'hint', { type }, ofCpu))
  // What can be changed comes before what the node does not support.
  return failedOr(
    causes.toSorted((a, b) => Number(b.repairs.length > 0) - Number(a.repairs.length > 0)),
    ok(text(`KVM, ${type}`)),
  )
}
