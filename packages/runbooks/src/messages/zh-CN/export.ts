import { translationOf } from '@steward/messages'
import type { exported as english } from '../en/export.ts'

export const exported = translationOf<typeof english>()({
  'export.proofs-left-out': '不包含步骤之间的检查，请自行确认每一步的结果。',
  'export.person': '客户机内的手动步骤以注释形式列出',
  'export.inside': '客户机内的命令只会启动，不会等待其结束。请逐步执行。',
  'export.secrets': '使用前请设置 {{names}}。机密内容不会导出。',
  'export.vmid-unchecked': '脚本不会检查已删除客户机的备份或权限是否仍在引用新的 VMID。如需检查，请在导出前填写 VMID。',
  'export.asks': '脚本会要求输入前面步骤返回的值',
  'export.elsewhere': '发往其他集群或节点的调用以注释形式列出',
  'export.root-ticket': '其中部分调用需要 root@pam 的登录会话，不接受 API 令牌。',
  'export.shell-left-out': 'Shell 命令以注释形式列出：没有对应的 API 调用',
  'export.ansible-environment':
    '请设置 PVE_URL 和 PVE_TOKEN，并将 PVE_CA 设为任一节点上 /etc/pve/pve-root-ca.pem 的副本',
  'export.nothing': '该执行计划无法以这种格式导出',
  'export.state-cannot': 'Terraform 和 Pulumi 描述目标状态，而不是操作，因此无法导出该执行计划。',
  'export.provider-environment':
    '请设置 PROXMOX_VE_ENDPOINT 和 PROXMOX_VE_API_TOKEN；如果使用 PVE 自带的证书，还需设置 PROXMOX_VE_INSECURE=true',
  'export.import-by-hand': '请先在存储 {{storage}} 上启用内容类型“导入”，该提供程序无法更改此设置。',
  'export.upgrades': '客户机首次启动时会安装所有软件包更新：该提供程序只有以 root@pam 身份才能关闭此功能',
  'export.python-environment':
    '请安装 proxmoxer 和 requests，设置 PVE_URL 和 PVE_TOKEN，并将 PVE_CA 设为任一节点上 /etc/pve/pve-root-ca.pem 的副本。',
  'export.ansible-collection':
    '需要 community.proxmox 集合、ansible-core 2.17 和 proxmoxer 2.3（或更高版本）以及 requests。再次运行不会产生更改。',
  'export.through-steward': '此操作会根据执行情况作出决定，因此脚本会在 Steward 中启动它并等待结果',
  'export.steward-token': '请设置 STEWARD_URL 和 PVE_TOKEN',
  'export.needs-jq': '脚本需要 curl 和 jq',
  'export.needs-ssh':
    '请设置 STEWARD_URL 和 PVE_PASSWORD：API 令牌无法使用 SSH 访问，因此脚本以 root@pam 登录。如果启用了双因素认证，请改用计划任务。',
  'export.terraform-part':
    '请将这些属性添加到描述该虚拟机的资源中。单独应用可能会重置其他设置，请先运行 “terraform plan”。',
})
