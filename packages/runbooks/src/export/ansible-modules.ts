import type { PlannedText } from '@steward/contracts'
import { isPveTrue, parseProperty } from '@steward/pve-format'
import { Scalar } from 'yaml'
import {
  keysIn,
  secretVariableIn,
  plainExportText,
  type DeclaredImage,
  type DeclaredVm,
  type DeclaredState,
} from './desired-state.ts'

/** Marks text with braces, so that Ansible does not treat it as a template. */
export function markUnsafe(text: string): Scalar | string {
  if (!/[{%#]/.test(text)) return text
  const scalar = new Scalar(text)
  scalar.tag = '!unsafe'
  return scalar
}

const pve = (name: string) => `community.proxmox.proxmox_${name}`
const connection = {
  api_host: "{{ pve_url | urlsplit('hostname') }}",
  api_port: "{{ pve_url | urlsplit('port') | default(8006, true) }}",
  api_user: "{{ pve_token.split('!')[0] }}",
  api_token_id: "{{ pve_token.split('!')[1].split('=')[0] }}",
  api_token_secret: "{{ pve_token.split('=')[1] }}",
  // Releases before 2.0 do not verify certificates by default.
  validate_certs: true,
}
export const moduleDefaults = { 'group/community.proxmox.proxmox': connection }

const call = (path: string, more: object = {}) => ({
  'ansible.builtin.uri': {
    url: `{{ pve_url }}/api2/json${path}`,
    headers: { Authorization: 'PVEAPIToken={{ pve_token }}' },
    ca_path: '{{ pve_ca | default(omit, true) }}',
    ...more,
  },
})

/** Idempotent Ansible tasks: running them again changes nothing. */
export const moduleTasks = ({ contents, images, vms }: DeclaredState): object[] => [
  ...contents.flatMap(contentTasks),
  ...images.map(imageTask),
  ...vms.flatMap((vm, at) => vmTasks(vm, `vm_${at + 1}`)),
]

const contentTasks = ({ storage, content }: DeclaredState['contents'][number]): object[] => [
  { name: `Read storage ${storage}`, ...call(`/storage/${storage}`), register: 'storage' },
  {
    name: `Allow disk images on ${storage}`,
    ...call(`/storage/${storage}`, {
      method: 'PUT',
      body_format: 'form-urlencoded',
      body: {
        content: `{{ storage.json.data.content.split(',') | union(${JSON.stringify(content.split(','))}) | difference(['none']) | join(',') }}`,
      },
    }),
    when: "'import' not in storage.json.data.content.split(',')",
    changed_when: true,
  },
]

const imageTask = ({ node, storage, file, url, sum }: DeclaredImage) => ({
  name: `Download ${file}`,
  [pve('template')]: {
    node,
    storage,
    content_type: 'import',
    url: markUnsafe(url),
    template: file,
    ...(sum && { checksum: sum.value, checksum_algorithm: sum.algorithm }),
    timeout: 3600,
  },
})

/**
 * The clone module returns the source's VMID if the clone already exists, and the planned VMID may belong to another
 * guest by now: later tasks use the planned VMID, after a check of whose it is.
 */
function vmTasks(vm: DeclaredVm, made: string): object[] {
  const { name, node, source, options, grown, template, started } = vm
  const vmid = vm.vmid === null ? `{{ ${made}.vmid }}` : Number(vm.vmid)
  const now = `${made}_now.proxmox_vms`
  const kept = `{{ ${now}[0].config }}`
  const own = { name, node: `{{ ${now}[0].node }}`, vmid }
  const use = (what: string, module: string, given: object) => ({
    name: `${what} ${name}`,
    [pve(module)]: given,
  })
  return [
    {
      ...use(source ? 'Clone' : 'Create', 'kvm', {
        name,
        node: source?.node ?? node,
        ...(source
          ? {
              clone: name,
              vmid: Number(source.vmid),
              newid: vmid,
              full: source.full,
              ...(source.storage !== null && { storage: source.storage }),
              ...(source.pool !== null && { pool: source.pool }),
              ...(source.node !== node && { target: node }),
            }
          : { ...(vm.vmid !== null && { vmid }), ...argumentsOf(options) }),
        timeout: 3600,
      }),
      register: made,
    },
    { ...use('Read', 'vm_info', { type: 'qemu', vmid, config: 'pending' }), register: `${made}_now` },
    {
      name: `Check that it is ${name}`,
      'ansible.builtin.assert': {
        that: [
          `${now} | map(attribute='config.name') | list == [${JSON.stringify(name)}]`,
          // A VM that is not a template may be in use, and the conversion cannot be undone.
          ...(template ? [`${made} is changed or ${now}[0].config.template | default(0) | int == 1`] : []),
        ],
        fail_msg:
          vm.vmid === null
            ? `${name} exists and is not a template. Remove or rename it.`
            : `Another guest has this VMID, or ${name} ${template ? 'exists and is not a template' : 'was renamed'}.`,
        quiet: true,
      },
    },
    // A clone accepts no options, and an update always counts as a change.
    ...(source && Object.keys(options).length > 0
      ? [
          {
            ...use('Configure', 'kvm', { ...own, update: true, ...argumentsOf(options) }),
            vars: {
              kept,
              wanted: Object.fromEntries(
                Object.entries(options).map(([key, text]) => [
                  key,
                  key === 'cipassword' ? shownPassword : markUnsafe(plainExportText(text)),
                ]),
              ),
              others,
            },
            // The source's password is replaced once. From ansible-core 2.19 on, a template without text is undefined.
            when: `${made} is changed or others | default('', true) | trim != ''`,
          },
        ]
      : []),
    ...(grown
      ? [
          {
            ...use('Grow the disk of', 'disk', { vmid, ...grown, state: 'resized' }),
            vars: { kept, size: `{{ kept.${grown.disk} | regex_search('size=[^,]+') | regex_replace('size=', '') }}` },
            when: `size | human_to_bytes < '${grown.size}' | human_to_bytes`,
          },
        ]
      : []),
    ...(template
      ? [
          {
            ...use('Make a template of', 'kvm', { ...own, state: 'template' }),
            // The module fails until PVE's list has the new VM, which takes up to ten seconds.
            register: `${made}_template`,
            until: `${made}_template is succeeded`,
            retries: 10,
            delay: 3,
          },
        ]
      : []),
    ...(started ? [use('Start', 'kvm', { ...own, state: 'started' })] : []),
  ]
}

/** What PVE shows for a password. It only reports that one is set, and may also escape other values differently. */
const shownPassword = '**********'
/** PVE sorts tags and converts them to lower case. */
const comparable = (value: string) =>
  `(${value} | string | lower | regex_findall('[^;, ]+') | unique | sort if key == 'tags' else ${value} | string | urldecode | trim)`
const others = `{% for key, value in wanted.items() if ${comparable("kept[key] | default('')")} != ${comparable('value')} %}{{ key }} {% endfor %}`

/** The module's names and formats for PVE's options. */
function argumentsOf(options: DeclaredVm['options']): object {
  const groups: Record<string, Record<string, Scalar | string>> = {}
  const single: object[] = []
  for (const [key, text] of Object.entries(options)) {
    const value = plainExportText(text)
    const group = /^(scsi|ide|sata|virtio|net|serial|ipconfig)\d+$/.exec(key)?.[1]
    if (group !== undefined) groups[group] = { ...groups[group], [key]: markUnsafe(value) }
    else single.push(renamed[key]?.(value) ?? { [key]: argumentOf(text) })
  }
  return Object.assign({}, ...single, groups)
}

function argumentOf(text: PlannedText): unknown {
  const secret = secretVariableIn(text)
  if (secret !== null) return `{{ ${secret.toLowerCase()} }}`
  const value = plainExportText(text)
  return /^\d+$/.test(value) ? Number(value) : markUnsafe(value)
}

const listOf = (value: string) => value.split(/[\s,;]+/).filter(Boolean)
const renamed: Readonly<Record<string, (value: string) => object>> = {
  nameserver: (value) => ({ nameservers: listOf(value) }),
  searchdomain: (value) => ({ searchdomains: listOf(value) }),
  tags: (value) => ({ tags: listOf(value) }),
  sshkeys: (value) => ({ sshkeys: markUnsafe(keysIn(value).join('\n')) }),
  ciupgrade: (value) => ({ ciupgrade: value === '1' }),
  // For this disk the module has an argument for each part.
  efidisk0(value) {
    const { first, options } = parseProperty(value)
    return {
      efidisk0: {
        storage: first?.split(':')[0],
        format: 'raw',
        efitype: options['efitype'],
        pre_enrolled_keys: isPveTrue(options['pre-enrolled-keys']),
      },
    }
  },
}
