const single =
  /^(?:affinity|args|balloon|bios|cicustom|cores|cpu|features|hookscript|hotplug|hugepages|kvm|machine|memory|numa|ostype|scsihw|sockets|swap|vcpus|vga)$/
const numbered = /^(?:audio|dev|efidisk|hostpci|ide|mp|net|parallel|rng|sata|scsi|serial|usb|virtio|virtiofs)\d{1,3}$/

/**
 * Settings that can keep a guest from starting, and that can be changed back. Removing `unusedN` or `vmstate` would
 * destroy a volume.
 */
export const isStartSetting = (key: string): boolean => single.test(key) || numbered.test(key)
