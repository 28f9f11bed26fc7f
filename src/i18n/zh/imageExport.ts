/** Chinese messages of the image export dialog. */
import type { imageExport as english } from '../en/imageExport.ts';

export const imageExport: typeof english = {
  part: '内容',
  parts: { stop: '当前步骤', whole: '整个视图', stage: '集群图', log: 'Raft 日志', store: '存储', timeline: '时间线' },
  theme: '主题',
  size: '尺寸',
  range: {
    legend: (newest) => `日志索引范围（1–${newest}）`,
    from: '从',
    to: '到',
    automatic: '自动',
    outside: (newest) => `请输入 1 到 ${newest} 之间的整数。`,
    reversed: '起始索引不能大于结束索引。',
    tooMany: (most) => `一张图片最多包含 ${most} 个索引。`,
  },
  pixels: (width, height) => `${width} × ${height}`,
  copy: '复制',
  copied: '已复制',
  png: '存为 PNG',
  svg: '存为 SVG',
  svgNote: 'SVG 可任意缩放，图形和文字都能在矢量绘图软件中编辑。',
  failed: '图片尺寸过大，浏览器无法生成。',
  notCaptured: '无法生成图片，请刷新页面后重试。',
};
