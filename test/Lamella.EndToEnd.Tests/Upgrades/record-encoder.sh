# shellcheck shell=bash
# Lets a release add a made-up vision transformer, and write a store in each precision with it. It is sourced by record.sh.
: "${program:?}"

# Prints the name and shape of each tensor, as timm names them. The transformer has one block of width 64.
list_tensors() {
  local layer
  echo cls_token 1,1,64
  echo pos_embed 1,197,64
  printf 'patch_embed.proj.%s\n' "weight 64,3,16,16" "bias 64"
  printf 'blocks.0.attn.qkv.%s\n' "weight 192,64" "bias 192"
  for layer in attn.proj mlp.fc1 mlp.fc2; do printf '%s\n' "blocks.0.$layer."{"weight 64,64","bias 64"}; done
  for layer in blocks.0.norm1 blocks.0.norm2 norm; do printf '%s\n' "$layer."{weight,bias}" 64"; done
}

# Prints the header of a safetensors file.
print_header() {
  local name shape start end=0
  list_tensors | while read -r name shape; do
    start=$end
    end=$((start + 4 * ${shape//,/*}))
    printf '{"%s":{"dtype":"F32","shape":[%s],"data_offsets":[%d,%d]}}' "$name" "$shape" "$start" "$end"
  done | jq -cjs add
}

# Prints the tensors as hexadecimal float32. A norm's weights are 1. The others have only four values, so that they compress well.
print_weights() {
  list_tensors | awk '
    BEGIN { state = 20240607; split("0000803c 000080bc 0000403d 000040bd", values) }
    {
      count = 1
      for (side = split($2, shape, ","); side > 0; side--) count *= shape[side]
      while (count--) {
        state = state * 16807 % 2147483647
        print $1 ~ /norm.?\.weight/ ? "0000803f" : values[1 + int(4 * state / 2147483647)]
      }
    }'
}

write_weights() {
  local header
  header=$(print_header)
  mkdir weights
  {
    printf '%016x' "${#header}" | grep -o .. | tac | xxd -r -p
    printf '%s' "$header"
    print_weights | xxd -r -p
  } >weights/model.safetensors
  jq -n '{architecture: "vit_tiny_patch16_224", pretrained_cfg: {mean: [0.485, 0.456, 0.406], std: [0.229, 0.224, 0.225]}}' \
    >weights/config.json
}

# The folder encoded gets the registry, two of the slides, and for each precision a contract and a store.
write_encoded_stores() (
  local precision
  write_weights
  mkdir -p encoded/slides
  cd encoded || exit
  export LAMELLA_HOME=$PWD/home
  ln ../slides/alder-00{1,2}.tif slides
  "$program" encoder add ../weights --license MIT --name tiny
  for precision in float32 fast8 int8; do
    "$program" encoder contract tiny --precision "$precision" --tile-size 32 --max-tiles 4 --out "$precision.json"
    mkdir "$precision"
    cp "$precision.json" "$precision/contract.json"
    write_key store "$precision/private/pseudonym.key"
    "$program" slides extract slides --out "$precision" --contract "$precision.json"
  done
)
