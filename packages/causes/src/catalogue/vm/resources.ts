import { configuredMemoryMib } from '@steward/pve-format'
import type { CauseDefinition } from '../../define-cause.ts'
import {
  changeAndStart,
  editHardware,
  migrateGuest,
  startEmulated,
  startWith,
  startWithFewerCores,
  startWithLatestMachine,
  startWithLessMemory,
  startWithNodeCpu,
  startWithoutSetting,
  undoChangesAndStart,
  updateNodes,
} from '../../repairs/index.ts'
import { hasNo } from '../../settings.ts'

/** CPU, memory and machine types that a node cannot provide. */
export const vmResources: readonly CauseDefinition[] = [
  {
    id: 'kvm-in-use',
    match: /failed to initialize kvm: Device or resource busy/,
    en: [
      'another hypervisor holds the CPU’s virtualization',
      'KVM cannot share it.',
      'Stop VirtualBox or VMware on the node, and unload its modules.',
    ],
    zh: ['CPU 虚拟化被其他虚拟化软件占用', 'KVM 无法与其共用。', '请停止节点上的 VirtualBox 或 VMware，并卸载其模块。'],
    manual: 'shell',
    examples: ['kvm: failed to initialize kvm: Device or resource busy'],
  },
  {
    id: 'kvm-unavailable',
    match:
      /KVM virtuali[sz]ation configured, but not available|failed to initialize kvm|Could not access KVM kernel module/i,
    isGone: ({ guest }) => guest?.config['kvm'] === '0',
    en: [
      'hardware virtualization is not available',
      'The node cannot use KVM.',
      'Enable VT-x or AMD-V (SVM) in the firmware, or nested virtualization if the node is a VM. Without KVM the guest is very slow.',
    ],
    zh: [
      '硬件虚拟化不可用',
      '节点无法使用 KVM。',
      '请在固件中启用 VT-x 或 AMD-V（SVM）；如果节点本身是虚拟机，请启用嵌套虚拟化。不使用 KVM 时客户机会非常慢。',
    ],
    repairs: [startEmulated],
    examples: [
      'KVM virtualisation configured, but not available. Either disable in VM configuration or enable in BIOS.',
      'kvm: failed to initialize kvm: No such file or directory',
      'Could not access KVM kernel module: No such file or directory',
    ],
  },
  {
    id: 'too-many-cores',
    match: /MAX (?<max>\d+) vcpus allowed/,
    isGone: ({ guest, values }) =>
      guest !== undefined &&
      Number(guest.config['cores'] ?? 1) * Number(guest.config['sockets'] ?? 1) <= Number(values['max']),
    en: [
      'the VM has more cores than the node',
      'The node’s limit for one VM is {{max}}.',
      'Reduce the cores or sockets, or use a larger node.',
    ],
    zh: [
      '虚拟机的核心数超过节点',
      '该节点上每台虚拟机最多 {{max}} 个核心。',
      '请减少核心数或插槽数，或使用更大的节点。',
    ],
    repairs: [startWithFewerCores, editHardware],
    examples: ['MAX 4 vcpus allowed per VM on this node'],
  },
  {
    id: 'too-many-vcpus',
    match: /maxcpus must be equal to or greater than smp|can't add more vcpus than maxcpus/,
    en: [
      'the VM has more vCPUs than cores',
      'The setting vcpus exceeds cores times sockets.',
      'Remove the setting, or add cores.',
    ],
    zh: ['虚拟机的 vCPU 数超过核心数', 'vcpus 设置超过了核心数与插槽数的乘积。', '请移除该设置，或增加核心数。'],
    repairs: [startWithoutSetting('vcpus'), editHardware],
    examples: [
      'kvm: Invalid CPU topology: maxcpus must be equal to or greater than smp',
      "you can't add more vcpus than maxcpus",
    ],
  },
  {
    id: 'more-memory-than-node',
    match: /cannot set up guest memory/,
    overrides: ['not-enough-memory'],
    refine({ guest, totalMemoryBytes = Infinity }) {
      const memory = Number(guest && configuredMemoryMib(guest.config))
      const total = Math.floor(totalMemoryBytes / 1024 ** 2)
      return memory > total ? { memory, total } : null
    },
    en: [
      'the VM has more memory than the node',
      'The VM is set to {{memory}} MiB, and the node has {{total}} MiB.',
      'Give the VM less memory, or use a larger node.',
    ],
    zh: [
      '虚拟机的内存超过节点',
      '虚拟机设置为 {{memory}} MiB，而节点只有 {{total}} MiB。',
      '请减少虚拟机的内存，或使用更大的节点。',
    ],
    repairs: [startWithLessMemory, editHardware],
    examples: [
      {
        log: "kvm: cannot set up guest memory 'pc.ram': Cannot allocate memory",
        known: { guest: { kind: 'qemu', config: { memory: '409600' } }, totalMemoryBytes: 16 * 1024 ** 3 },
      },
    ],
  },
  {
    id: 'not-enough-memory',
    match: /cannot set up guest memory|Insufficient free host memory|kvm: .*Cannot allocate memory/,
    en: [
      'the node has too little free memory',
      'The VM’s memory could not be allocated.',
      'Give the VM less memory, shut down other guests, or limit the ZFS cache (ARC).',
    ],
    zh: [
      '节点的空闲内存不足',
      '无法为虚拟机分配内存。',
      '请减少虚拟机的内存、关闭其他客户机，或限制 ZFS 缓存（ARC）。',
    ],
    repairs: [startWithLessMemory, editHardware, migrateGuest],
    examples: [
      "kvm: cannot set up guest memory 'pc.ram': Cannot allocate memory",
      'kvm: os_mem_prealloc: Insufficient free host memory pages available to allocate guest RAM',
    ],
  },
  {
    id: 'memory-beyond-address-space',
    match: /Address space limit .*phys-bits too low|Total memory is bigger than/,
    en: [
      'the VM has more memory than its CPU can address',
      'The memory does not fit into the virtual CPU’s address space.',
      'Give the VM less memory, or use the CPU type host.',
    ],
    zh: [
      '虚拟机的内存超出其 CPU 的寻址范围',
      '内存无法放入虚拟 CPU 的地址空间。',
      '请减少虚拟机的内存，或使用 host CPU 类型。',
    ],
    repairs: [startWithLessMemory, editHardware],
    examples: [
      'kvm: Address space limit 0xffffffffff < 0x1787fffffff phys-bits too low (40)',
      'Total memory is bigger than 4194304MB',
    ],
  },
  {
    id: 'hugepages-unavailable',
    match: [
      /hugepage allocation failed|system doesn't support hugepages|to use hugepages|unable to map backing store for guest RAM|multiple of the requested huge ?page/,
      /cannot use for hugepages|host only supports \d+ \w+ hugepages|when hugepages are enabled/,
    ],
    isGone: hasNo(/^hugepages$/),
    overrides: ['not-enough-memory', 'more-memory-than-node'],
    en: [
      'the VM cannot get its huge pages',
      'The node has too few huge pages of this size, or the VM’s NUMA and memory settings do not allow them.',
      'Remove the hugepages setting, or enable NUMA and reserve enough pages at boot.',
    ],
    zh: [
      '虚拟机无法获得大页内存',
      '节点上该规格的大页不足，或虚拟机的 NUMA 和内存设置不允许使用大页。',
      '请移除 hugepages 设置，或启用 NUMA 并在引导时预留足够的大页。',
    ],
    repairs: [startWithoutSetting('hugepages')],
    examples: [
      'start failed: hugepage allocation failed at Memory.pm line 670.',
      'numa needs to be enabled to use hugepages',
      "your system doesn't support hugepages",
      'kvm: unable to map backing store for guest RAM: Cannot allocate memory',
      'Memory size 4095 is not a multiple of the requested hugepages size 2',
      "memory size '4095' is not a positive even integer; cannot use for hugepages",
      "host only supports 1024 GB hugepages, but requested size '4095' is not a multiple of 1024 MB",
      'more than 1 hostnode value in numa node is not supported when hugepages are enabled',
    ],
  },
  {
    id: 'memory-hotplug-settings',
    match: /NUMA needs? to be enabled for memory hotplug|minimum memory must be \d+|must be aligned to \d+ for hotplug/,
    en: [
      'the VM’s settings do not allow memory hotplug',
      'Memory hotplug needs NUMA, at least 1 GiB, and a size in whole modules.',
      'Enable NUMA and adjust the size, or disable memory hotplug.',
    ],
    zh: [
      '虚拟机的设置不支持内存热插拔',
      '内存热插拔需要 NUMA、至少 1 GiB 内存，且大小为整数个内存模块。',
      '请启用 NUMA 并调整大小，或禁用内存热插拔。',
    ],
    repairs: [
      changeAndStart('disable-memory-hotplug-and-start', ({ hotplug }) =>
        hotplug === undefined
          ? null
          : {
              hotplug:
                hotplug
                  .split(',')
                  .filter((part) => part !== 'memory')
                  .join(',') || '0',
            },
      ),
      editHardware,
    ],
    examples: [
      'NUMA needs to be enabled for memory hotplug',
      'minimum memory must be 1024MB',
      'memory size (4095) must be aligned to 512 for hotplugging',
    ],
  },
  {
    id: 'numa-layout-invalid',
    match:
      /host NUMA node ?\d+ doesn't exist|total memory for NUMA nodes|missing NUMA node\d|define a policy for hostnode/,
    en: [
      'the VM’s NUMA layout does not fit',
      'The NUMA settings are incomplete, or do not match the VM’s memory or the node.',
      'Correct or remove the settings numa0, numa1 and so on.',
    ],
    zh: [
      '虚拟机的 NUMA 布局不匹配',
      'NUMA 设置不完整，或与虚拟机内存或节点不匹配。',
      '请更正或移除 numa0、numa1 等设置。',
    ],
    commands: ['qm set {{vmid}} --delete numa0'],
    manual: 'shell',
    examples: [
      "host NUMA node1 doesn't exist",
      'total memory for NUMA nodes must be equal to vm static memory',
      'missing NUMA node0 memory value',
      'you need to define a policy for hostnode 1',
    ],
  },
  {
    id: 'cpu-feature-missing',
    match: /(?:Host|TCG) doesn't support requested features|CPU model '\w+' requires KVM/,
    en: [
      'the node cannot provide the VM’s CPU type',
      'The CPU type needs features that the node lacks, or needs KVM.',
      'Choose a CPU type that the node supports. To migrate, it must suit the oldest node.',
    ],
    zh: [
      '节点无法提供虚拟机的 CPU 类型',
      '该 CPU 类型需要节点不具备的特性，或需要 KVM。',
      '请选择节点支持的 CPU 类型。如需迁移，该类型必须适用于最旧的节点。',
    ],
    repairs: [startWithNodeCpu, editHardware],
    examples: ["kvm: Host doesn't support requested features", "kvm: CPU model 'host' requires KVM or HVF"],
  },
  {
    id: 'cpu-type-unknown',
    match: [
      /cputype '(?<model>[^']+)' (?:not found|is not defined)/,
      /unable to find CPU model '(?<model>[^']+)'/,
      /CPU model '(?<model>[^']+)' does not exist/,
    ],
    en: [
      'the CPU type is unknown',
      'The node does not know {{model}}.',
      'Choose another CPU type, or define the custom model again.',
    ],
    zh: ['CPU 类型未知', '节点无法识别 {{model}}。', '请选择其他 CPU 类型，或重新定义该自定义型号。'],
    repairs: [startWithNodeCpu, editHardware],
    examples: [
      "Custom cputype 'lab' not found",
      "kvm: unable to find CPU model 'EPYC-Turin'",
      "custom CPU model 'lab' does not exist",
    ],
  },
  {
    id: 'cpu-affinity-invalid',
    match: /taskset: failed to (?:set|parse)/,
    isGone: hasNo(/^affinity$/),
    en: [
      'the VM is pinned to CPUs that the node lacks',
      'The CPU affinity names no usable CPU.',
      'Correct or remove the affinity.',
    ],
    zh: ['虚拟机绑定了节点上不存在的 CPU', 'CPU 亲和性中没有可用的 CPU。', '请更正或移除亲和性设置。'],
    repairs: [startWithoutSetting('affinity')],
    examples: ["taskset: failed to set pid 77's affinity: Invalid argument"],
  },
  {
    id: 'machine-version-unsupported',
    match:
      /Installed QEMU version '[^']+' is too old|too old to run machine type|unsupported machine type|Installed qemu-server \(max feature level/,
    en: [
      'the node’s QEMU does not have the VM’s machine version',
      'The version is newer than the installed QEMU, or was removed from it.',
      'Update the node, or choose a machine version that it has.',
    ],
    zh: [
      '节点的 QEMU 不支持虚拟机的机器类型版本',
      '该版本比已安装的 QEMU 更新，或已被移除。',
      '请更新节点，或选择节点支持的版本。',
    ],
    repairs: [startWithLatestMachine, updateNodes],
    examples: [
      "Installed QEMU version '8.1.5' is too old to run machine type 'pc-q35-9.0', please upgrade node 'elm'",
      'kvm: unsupported machine type: "pc-i440fx-2.3"',
      "Installed qemu-server (max feature level for 9.2 is pve0) is too old to run machine type 'pc-q35-9.2+pve1'",
    ],
  },
  {
    id: 'q35-required',
    match: /q35 machine model is not enabled|please set the machine type to q35/,
    en: [
      'a setting needs the machine type q35',
      'PCI Express and Intel vIOMMU do not work with i440fx.',
      'Disable that option, or change the machine type to q35. The guest’s network cards may then get new names.',
    ],
    zh: [
      '某项设置需要 q35 机器类型',
      'PCI Express 和 Intel vIOMMU 不能用于 i440fx。',
      '请禁用该选项，或将机器类型改为 q35。客户机的网卡名称可能随之改变。',
    ],
    repairs: [startWith('use-q35-and-start', { machine: 'q35' }), editHardware],
    examples: [
      'q35 machine model is not enabled at PCI.pm line 500.',
      'to use Intel vIOMMU please set the machine type to q35',
    ],
  },
  {
    id: 'vcpu-refused',
    match: /kvm_(?:arch_)?init_vcpu failed/,
    rank: 'symptom',
    en: [
      'KVM refuses the virtual CPU',
      'The CPU type does not suit the node. On ARM, mixing fast and slow cores also causes this.',
      'Use the CPU type host. On ARM, pin the VM to cores of one kind.',
    ],
    zh: [
      'KVM 拒绝了虚拟 CPU',
      'CPU 类型不适用于该节点。在 ARM 上，混用大小核也会导致此问题。',
      '请使用 host CPU 类型。在 ARM 上，请将虚拟机绑定到同一类核心。',
    ],
    repairs: [startWithNodeCpu, editHardware],
    examples: ['kvm: kvm_init_vcpu: kvm_arch_init_vcpu failed (0): Invalid argument'],
  },
  {
    id: 'firmware-unsuitable',
    match:
      /BIOS is not supported on 32-bit CPU|you need to change the BIOS to OVMF|Your CPU does not support (?:AMD SEV|Intel TDX)/,
    en: [
      'the VM’s firmware and CPU settings do not fit together',
      'UEFI needs a 64-bit CPU type. Memory encryption needs UEFI and a CPU that supports it.',
      'Change the CPU type or the BIOS, or disable memory encryption. An installed system may not boot with another BIOS.',
    ],
    zh: [
      '虚拟机的固件与 CPU 设置不匹配',
      'UEFI 需要 64 位 CPU 类型；内存加密需要 UEFI 以及支持该功能的 CPU。',
      '请更改 CPU 类型或 BIOS，或禁用内存加密。更换 BIOS 后，已安装的系统可能无法引导。',
    ],
    repairs: [undoChangesAndStart, editHardware],
    examples: [
      'OVMF (UEFI) BIOS is not supported on 32-bit CPU types',
      'To use AMD SEV, you need to change the BIOS to OVMF.',
      'Your CPU does not support AMD SEV.',
    ],
  },
]
