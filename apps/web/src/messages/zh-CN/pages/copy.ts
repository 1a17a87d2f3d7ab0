export const copy = {
  title: '演示用副本',
  what: '包含集群的节点、存储、客户机和问题的文件，可用于演示或错误报告。名称、地址、备注、标签、序列号、密钥和密码会被替换，VMID 保持不变。',
  make: '下载副本',
  makeOf: '下载 {{name}} 的副本',
  right: '需要该集群 / 上的 PVEAuditor 角色',
  open: '在 Steward 源代码目录中用演示打开：',
  openInstalled: '在演示中打开：',
  'try-change': '先在副本上尝试',
  'try-failure': '在副本上尝试节点故障',
  'why-change': '将此集群下载为文件，先在演示中执行此操作。名称和地址会被替换，真实集群不受影响。',
  'why-failure': '将此集群下载为文件，在演示中关闭一个节点。名称和地址会被替换，真实集群不受影响。',
} as const
