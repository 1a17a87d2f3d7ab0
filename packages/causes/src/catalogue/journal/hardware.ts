import type { CauseDefinition } from '../../define-cause.ts'
import { showDisks, turnOffOffloading } from '../../repairs/index.ts'

/** Messages of the journal about failing hardware. */
export const journalHardware: readonly CauseDefinition[] = [
  {
    id: 'nic-hang',
    programs: ['kernel'],
    match: /^(?<driver>e1000e?) \S+ (?<interface>[\w.-]+): Detected (?:Hardware|Tx) Unit Hang/,
    overrides: ['nic-timeout', 'corosync-link-down', 'nfs-not-responding'],
    en: [
      'the network card hangs',
      '{{interface}} has stopped sending, a known fault of these Intel cards with offloading.',
      'Disable segmentation offloading (TSO and GSO) on the card, now and at each boot.',
    ],
    zh: [
      '网卡挂起',
      '{{interface}} 已停止发送数据，这是此类 Intel 网卡启用卸载功能时的已知故障。',
      '请禁用该网卡的分段卸载（TSO 和 GSO），并使其在每次启动时生效。',
    ],
    commands: ['ethtool -K {{interface}} tso off gso off'],
    repairs: [turnOffOffloading],
    examples: ['e1000e 0000:00:1f.6 eno1: Detected Hardware Unit Hang:'],
  },
  {
    id: 'nic-timeout',
    programs: ['kernel'],
    match: [
      /^NETDEV WATCHDOG: (?<interface>\S+) \((?<driver>\w+)\): transmit queue \d+ timed out/,
      /^(?<driver>\w+) \S+ (?<interface>[\w.-]+): NETDEV WATCHDOG: /,
      /^(?<driver>ig[bc]) \S+ (?<interface>[\w.-]+): PCIe link lost/,
      /^(?<driver>ig[bc]|ixgbe) \S+ (?<interface>[\w.-]+): Detected Tx Unit Hang/,
    ],
    en: [
      'the network card has stopped sending',
      'The driver {{driver}} got no response from {{interface}}.',
      'Disable power saving (ASPM, EEE) for the card, and update its firmware or the kernel.',
    ],
    zh: [
      '网卡已停止发送数据',
      '驱动 {{driver}} 未收到 {{interface}} 的响应。',
      '请禁用该网卡的节能功能（ASPM、EEE），并更新其固件或内核。',
    ],
    manual: 'hardware',
    examples: [
      'r8169 0000:02:00.0 enp2s0: NETDEV WATCHDOG: CPU: 1: transmit queue 0 timed out 5200 ms',
      'NETDEV WATCHDOG: enp2s0 (r8169): transmit queue 0 timed out',
      'igc 0000:03:00.0 eno1: PCIe link lost, device now detached',
      'ixgbe 0000:03:00.0 eno1: Detected Tx Unit Hang',
    ],
  },
  {
    id: 'disk-io-error',
    programs: ['kernel'],
    match: [
      /^(?:blk_update_request: |print_req_error: )?(?:I\/O|critical medium) error, dev (?<device>(?:sd|vd|nvme|mmcblk)\w+), sector/,
      /^sd [\d:]+ \[(?<device>\w+)\] (?:tag#\d+ )?(?:Add\. )?Sense(?: Key : Medium Error|: Unrecovered read error)/,
      /^(?<device>ata[\d.]+): error: \{ UNC/,
    ],
    en: [
      'a disk reports read or write errors',
      '{{device}} could not complete a request.',
      'Back up its data now. Check its SMART values and cable, and replace it if it has bad sectors.',
    ],
    zh: [
      '磁盘报告读写错误',
      '{{device}} 无法完成请求。',
      '请立即备份其数据。检查 SMART 数据和线缆，如有坏扇区请更换磁盘。',
    ],
    repairs: [showDisks],
    examples: [
      'I/O error, dev sdb, sector 20480 op 0x0:(READ) flags 0x0',
      'sd 2:0:0:0: [sdb] tag#4 Sense Key : Medium Error [current]',
      'ata3.00: error: { UNC }',
    ],
  },
  {
    id: 'sata-link-error',
    programs: ['kernel'],
    match: [
      /^(?<device>ata[\d.]+): SError: \{.*(?:BadCRC|10B8B|Handshk|UnrecovData)/,
      /^(?<device>ata[\d.]+): failed command: (?:READ|WRITE|FLUSH)/,
      /^(?<device>ata[\d.]+): COMRESET failed/,
    ],
    rank: 'symptom',
    en: [
      'commands to a SATA disk fail',
      'The connection on {{device}} is unreliable, or the disk does not respond.',
      'Replace the cable, check power and link power management, and read the disk’s SMART values.',
    ],
    zh: [
      '发往 SATA 磁盘的命令失败',
      '{{device}} 上的连接不稳定，或磁盘无响应。',
      '请更换线缆，检查供电和链路电源管理，并查看磁盘的 SMART 数据。',
    ],
    repairs: [showDisks],
    examples: [
      'ata3: SError: { UnrecovData 10B8B BadCRC }',
      'ata3.00: failed command: READ FPDMA QUEUED',
      'ata3: COMRESET failed (errno=-16)',
    ],
  },
  {
    id: 'nvme-not-responding',
    programs: ['kernel'],
    match:
      /^nvme (?<device>nvme\d+): (?:controller is down|I\/O .{0,80}timeout, (?:reset|abort|disable)|Device not ready|Removing after probe failure|Disabling device after reset)/,
    overrides: ['disk-io-error'],
    en: [
      'an NVMe disk has stopped responding',
      'The controller of {{device}} timed out or was reset.',
      'Back up its data. Update its firmware, check its cooling, and disable its power saving (APST, ASPM).',
    ],
    zh: [
      'NVMe 磁盘停止响应',
      '{{device}} 的控制器超时或被重置。',
      '请备份其数据，更新固件，检查散热，并禁用其节能功能（APST、ASPM）。',
    ],
    repairs: [showDisks],
    examples: ['nvme nvme0: controller is down; will reset: CSTS=0xffffffff, PCI_STATUS=0x10'],
  },
  {
    id: 'usb-disk-reset',
    programs: ['kernel'],
    match: /^sd [\d:]+ \[(?<device>\w+)\] tag#\d+ uas_eh_abort_handler/,
    overrides: ['disk-io-error'],
    en: [
      'a USB disk has stopped responding',
      'Commands to {{device}} were aborted.',
      'Check its power and cable, or disable UAS for its adapter with usb-storage.quirks.',
    ],
    zh: [
      'USB 磁盘停止响应',
      '发往 {{device}} 的命令被中止。',
      '请检查供电和线缆，或通过 usb-storage.quirks 为该适配器禁用 UAS。',
    ],
    manual: 'hardware',
    examples: ['sd 6:0:0:0: [sdc] tag#4 uas_eh_abort_handler 0 uas-tag 1 inflight: CMD'],
  },
  {
    id: 'disk-bad-sectors',
    programs: ['smartd'],
    match:
      /^Device: \/dev\/(?<device>[\w/]+)[^,]*, (?:\d+ (?:Currently unreadable|Offline uncorrectable)|FAILED SMART)/,
    en: [
      'a disk is failing',
      'SMART reports unreadable sectors or a failed check for {{device}}.',
      'Back up its data and replace the disk.',
    ],
    zh: ['磁盘即将损坏', 'SMART 报告 {{device}} 存在不可读扇区或自检失败。', '请备份其数据并更换磁盘。'],
    repairs: [showDisks],
    examples: ['Device: /dev/sdb [SAT], 8 Currently unreadable (pending) sectors'],
  },
  {
    id: 'memory-error',
    programs: ['kernel'],
    match: /^EDAC (?<controller>MC\d+): \d+ (?<kind>CE|UE) /,
    overrides: ['machine-check'],
    en: [
      'a memory module reports errors',
      'ECC has found an error on the controller {{controller}}.',
      'Reseat the module that the line names, and replace it if the errors return.',
    ],
    zh: [
      '内存条报告错误',
      'ECC 在控制器 {{controller}} 上发现错误。',
      '请重新插拔该行所指的内存条；如果错误再次出现，请更换。',
    ],
    manual: 'hardware',
    examples: ['EDAC MC0: 1 CE memory read error on CPU_SrcID#0_Ha#0_Chan#1_DIMM#0'],
  },
  {
    id: 'machine-check',
    programs: ['kernel'],
    match: /^(?:mce: |\{\d+\})?\[Hardware Error\]: /,
    en: [
      'the hardware reports an error',
      'The CPU or the firmware has logged a machine check.',
      'Decode it with rasdaemon. Update firmware and microcode, disable overclocking, and test the memory.',
    ],
    zh: [
      '硬件报告错误',
      'CPU 或固件记录了一次硬件检查异常（MCE）。',
      '请用 rasdaemon 解析。更新固件和微码，禁用超频，并测试内存。',
    ],
    manual: 'hardware',
    examples: ['mce: [Hardware Error]: Machine check events logged'],
  },
  {
    id: 'pcie-error',
    programs: ['kernel'],
    match: /^[\w-]+ (?<device>[\da-f:.]+): (?:AER: )?PCIe Bus Error: severity=(?<severity>\w+)/,
    rank: 'symptom',
    en: [
      'a PCIe link reports errors',
      'Transfers to or from {{device}} were faulty.',
      'Reseat the card, update the firmware, or disable power saving (ASPM). Corrected errors lose no data.',
    ],
    zh: [
      'PCIe 链路报告错误',
      '与 {{device}} 之间的传输出错。',
      '请重新插拔该卡、更新固件或禁用节能功能（ASPM）。已纠正的错误不会丢失数据。',
    ],
    manual: 'hardware',
    examples: ['pcieport 0000:00:1c.0: PCIe Bus Error: severity=Corrected, type=Physical Layer'],
  },
  {
    id: 'overheating',
    programs: ['kernel'],
    match: [
      /^(?:mce: )?CPU\d+: (?:Core t|Package t|T)emperature (?:is )?above threshold/,
      /^thermal thermal_zone\d+: .{0,30}critical temperature reached/,
    ],
    en: [
      'the node is overheating',
      'A temperature limit was reached, which slows the node or shuts it down.',
      'Check fans, dust and thermal paste.',
    ],
    zh: ['节点过热', '已达到温度上限，节点会降速或关机。', '请检查风扇、灰尘和导热硅脂。'],
    manual: 'hardware',
    examples: [
      'CPU2: Package temperature above threshold, cpu clock throttled (total events = 9)',
      'thermal thermal_zone0: acpitz: critical temperature reached',
    ],
  },
]
